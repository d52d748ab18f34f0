/** Rows of the authorization matrix: invoices, house fees, bank statements, books. */
import { newId } from "#backbone/basics";
import type { MatrixFixture } from "#harness/matrix";
import { waitFor } from "#harness/waits";
import { camt, IBAN } from "../camt.ts";
import { building, idOf, MANAGER, PAYER_OR_MANAGER, PUBLIC, type Row } from "./row.ts";

const newInvoice = ({ buildingId, residentId }: MatrixFixture) => ({
  buildingId,
  payerId: residentId,
  lines: [{ text: "Key", unitPrice: 100 }],
});
const billing = new Map<string, Promise<unknown>>();
/** Sets up billing for building A, once. */
export const canBill = ({ as, buildingId }: MatrixFixture): Promise<unknown> => {
  const settings = { currency: "EUR", iban: IBAN, country: "DE" };
  const set =
    billing.get(buildingId) ??
    as("managerA").patch(`/buildings/${buildingId}/billing`, settings);
  billing.set(buildingId, set);
  return set;
};
/** The invoice is addressed to residentA. */
const invoice = async (house: MatrixFixture) => {
  await canBill(house);
  return (await house.as("managerA").post("/invoices", newInvoice(house))).body;
};
export const issued = async (house: MatrixFixture) =>
  (await house.as("managerA").post(`/invoices/${(await invoice(house)).id}/issue`)).body;
const HOUSE_FEE = {
  name: "House fee",
  basis: "unit",
  amount: 100,
  interval: "month",
  from: "2026-01-01",
};
const plan = async (house: MatrixFixture) => {
  await canBill(house);
  return (
    await house
      .as("managerA")
      .post(`/buildings/${house.buildingId}/charge-plans`, HOUSE_FEE)
  ).body;
};
const run = async (house: MatrixFixture) =>
  (
    await house
      .as("managerA")
      .post(`/charge-plans/${(await plan(house)).id}/runs`, { period: "2026-01" })
  ).body;
const billed = async (house: MatrixFixture) => {
  await canBill(house);
  return building(house);
};
/** An issued run whose payer has no login and no e-mail address. */
const printable = async (house: MatrixFixture) => {
  const manager = house.as("managerA");
  await manager.call("PUT", `/buildings/${house.buildingId}/fee-units`, {
    units: [{ unitId: house.unitId, holders: [{ name: "Olga" }] }],
  });
  const { id } = await run(house);
  await manager.post(`/charge-runs/${id}/issue`);
  await waitFor(async () => (await manager.get(`/charge-runs/${id}`)).body.issued > 0, {
    message: "the run to be issued",
  });
  return { id };
};
/** A statement with one transfer of a stranger, which waits for a decision. */
const imported = async (house: MatrixFixture) => {
  await canBill(house);
  const [manager, path] = [house.as("managerA"), `/buildings/${house.buildingId}`];
  const file = camt([{ amount: "1.00", text: newId() }]);
  const statement = (
    await manager.call("POST", `${path}/statements?name=a.xml`, Buffer.from(file))
  ).body;
  const transfer = await waitFor(
    async () =>
      (await manager.get(`${path}/transfers?status=open`)).body.items.find(
        ({ statementId }: { statementId: string }) => statementId === statement.id,
      ),
    { message: "the transfer to be open" },
  );
  return { statement, transfer };
};

/** The payment is recorded by hand. */
export const received = async (house: MatrixFixture) =>
  (
    await house
      .as("managerA")
      .post(`/invoices/${(await issued(house)).id}/receipts`, RECEIPT)
  ).body;
const RECEIPT = { way: "cash", day: "2026-01-31", amount: 1, separate: true };
let closedDays = 0;
/** Each closing needs a later day than the one before. */
const nextOldDay = (): string =>
  new Date(Date.UTC(2001, 0, ++closedDays)).toISOString().slice(0, 10);
const JANUARY = { from: "2026-01-01", to: "2026-01-31" };

export const invoiceRows: Record<string, Row> = {
  "billing.listInvoices": {
    gets: { ok: ["managerA", "admin"], others: 404 },
    asks: ({ buildingId }) => ({ buildingId }),
  },
  "billing.getInvoice": { gets: PAYER_OR_MANAGER, asks: idOf(issued) },
  "billing.getInvoicePdf": { gets: PAYER_OR_MANAGER, asks: idOf(issued) },
  "billing.getInvoiceXml": { gets: PAYER_OR_MANAGER, asks: idOf(issued) },
  "billing.getLinkedInvoice": { gets: PUBLIC, asks: () => ({ token: "x".repeat(30) }) },
  "billing.payInvoice": { gets: { ok: ["residentA"], others: 404 }, asks: idOf(issued) },
  "billing.createInvoice": { gets: MANAGER, asks: (house) => newInvoice(house) },
  "billing.issueInvoice": { gets: MANAGER, asks: idOf(invoice) },
  "billing.discardInvoice": { gets: MANAGER, asks: idOf(invoice) },
  "billing.creditInvoice": {
    gets: MANAGER,
    asks: idOf(issued, () => ({ reason: "An error.", amount: 1 })),
  },
  "billing.getBillingSettings": { gets: MANAGER, asks: building },
  "billing.updateBillingSettings": {
    gets: MANAGER,
    asks: (house) => ({ ...building(house), paymentDays: 30 }),
  },
  "billing.createPlan": {
    gets: MANAGER,
    asks: async (house) => {
      await canBill(house);
      return { ...building(house), ...HOUSE_FEE };
    },
  },
  "billing.listPlans": { gets: MANAGER, asks: building },
  "billing.getPlan": { gets: MANAGER, asks: idOf(plan) },
  "billing.updatePlan": { gets: MANAGER, asks: idOf(plan, () => ({ amount: 200 })) },
  "billing.previewPlan": {
    gets: MANAGER,
    asks: idOf(plan, () => ({ period: "2026-01" })),
  },
  "billing.createRun": { gets: MANAGER, asks: idOf(plan, () => ({ period: "2026-01" })) },
  "billing.listRuns": { gets: MANAGER, asks: building },
  "billing.getRun": { gets: MANAGER, asks: idOf(run) },
  "billing.issueRun": { gets: MANAGER, asks: idOf(run) },
  "billing.redraftRun": { gets: MANAGER, asks: idOf(run) },
  "billing.discardRun": { gets: MANAGER, asks: idOf(run) },
  "billing.creditRun": {
    gets: MANAGER,
    asks: idOf(run, () => ({ reason: "An error." })),
  },
  "billing.printRun": { gets: MANAGER, asks: idOf(printable) },
  "billing.printRuns": {
    gets: MANAGER,
    asks: async (house) => ({ runIds: [(await printable(house)).id] }),
  },
  "billing.listFees": {
    gets: MANAGER,
    asks: ({ buildingId }) => ({ buildingIds: [buildingId], month: "2026-01" }),
  },
  "billing.listAllDebtors": {
    gets: MANAGER,
    asks: ({ buildingId }) => ({ buildingIds: [buildingId] }),
  },
  "billing.listAllTransfers": {
    gets: MANAGER,
    asks: ({ buildingId }) => ({ buildingIds: [buildingId] }),
  },
  "billing.locateStatement": {
    gets: { ok: ["managerA", "managerB", "admin"], others: 403 },
    asks: () => ({ file: Buffer.from(camt([])) }),
  },
  "billing.listFeeCorrections": { gets: MANAGER, asks: billed },
  "billing.correctFees": { gets: MANAGER, asks: billed },
  "billing.importCharges": {
    gets: MANAGER,
    asks: async (house) => ({
      ...(await billed(house)),
      dryRun: true,
      rows: [{ unit: "A1", text: "Key", amount: 100, due: "2026-01-31" }],
    }),
  },
  "billing.importOpeningBalances": {
    gets: MANAGER,
    asks: async (house) => ({
      ...(await billed(house)),
      dryRun: true,
      day: "2026-01-01",
      rows: [{ unit: "A1", amount: 100 }],
    }),
  },
  "billing.importUnitAmounts": {
    gets: MANAGER,
    asks: idOf(plan, () => ({
      dryRun: true,
      period: "2026-01",
      rows: [{ unit: "A1", amount: 100 }],
    })),
  },
  "billing.putUnitAmounts": {
    gets: MANAGER,
    asks: idOf(plan, ({ unitId }) => ({
      period: "2026-01",
      units: [{ unitId, amount: null }],
    })),
  },
  "billing.putFeeUnits": {
    gets: MANAGER,
    asks: (house) => ({
      ...building(house),
      units: [{ unitId: house.unitId, share: 10_000 }],
    }),
  },
  "billing.listFeeUnits": { gets: MANAGER, asks: building },
  "billing.importStatement": {
    gets: MANAGER,
    asks: (house) => ({ ...building(house), name: "a.xml", file: Buffer.from(camt([])) }),
  },
  "billing.listStatements": { gets: MANAGER, asks: building },
  "billing.getStatement": {
    gets: MANAGER,
    asks: idOf(async (house) => (await imported(house)).statement),
  },
  "billing.withdrawStatement": {
    gets: MANAGER,
    asks: idOf(
      async (house) => (await imported(house)).statement,
      () => ({ reason: "The wrong file." }),
    ),
  },
  "billing.bookTransferAsCash": {
    gets: MANAGER,
    asks: idOf(async (house) => (await imported(house)).transfer),
  },
  "billing.listTransfers": { gets: MANAGER, asks: building },
  "billing.matchTransfer": {
    gets: MANAGER,
    asks: async (house) => ({
      id: (await imported(house)).transfer.id,
      invoiceId: (await issued(house)).id,
    }),
  },
  "billing.ignoreTransfer": {
    gets: MANAGER,
    asks: idOf(async (house) => (await imported(house)).transfer),
  },
  "billing.releaseTransfer": {
    gets: MANAGER,
    asks: idOf(async (house) => {
      const { transfer } = await imported(house);
      return (await house.as("managerA").post(`/transfers/${transfer.id}/ignore`)).body;
    }),
  },
  "billing.keepTransfer": {
    gets: MANAGER,
    asks: idOf(async (house) => (await imported(house)).transfer),
  },
  "billing.createReceipt": { gets: MANAGER, asks: idOf(issued, () => RECEIPT) },
  "billing.listReceipts": { gets: PAYER_OR_MANAGER, asks: idOf(issued) },
  "billing.reverseReceipt": {
    gets: MANAGER,
    asks: idOf(received, () => ({ reason: "An error." })),
  },
  "billing.listDebtors": { gets: MANAGER, asks: building },
  "billing.listReminders": { gets: MANAGER, asks: building },
  "billing.listReceivables": { gets: MANAGER, asks: building },
  "billing.buildingBalances": { gets: MANAGER, asks: building },
  "billing.closePeriod": {
    gets: MANAGER,
    asks: (house) => ({ ...building(house), until: nextOldDay() }),
  },
  "billing.checkPeriod": {
    gets: MANAGER,
    asks: (house) => ({ ...building(house), until: "2026-01-31" }),
  },
  "billing.getBankAccount": { gets: MANAGER, asks: building },
  "billing.putBankAccount": {
    gets: MANAGER,
    asks: async (house) => ({
      ...(await billed(house)),
      firstDay: "2025-01-01",
      openingBalance: 0,
    }),
  },
  "billing.listPeriods": { gets: MANAGER, asks: building },
  "billing.exportJournal": {
    gets: MANAGER,
    asks: (house) => ({ ...building(house), ...JANUARY }),
  },
};
