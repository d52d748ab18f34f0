/** Tests payer accounts: who owns them, how credit is used, and what the statement of account shows. */
import { buffer } from "node:stream/consumers";
import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { findAccountFaults, loadLedgerAccounts } from "#harness/payer-accounts";
import { ANN } from "../../support/bank-files.ts";
import { textOfPdf } from "../../support/documents.ts";
import { setUpBilling } from "../../support/services/billing.ts";

const billing = await setUpBilling();
const day = "2026-03-02";
const cash = { way: "cash", day };
const expectRejection = (call, code) => expect(call).rejects.toMatchObject({ code });

async function openHouse() {
  const house = await billing.openHouse();
  const call = (action, params = {}) =>
    house.asManager(`billing.${action}`, { id: house.id, ...params });
  const loadOpenAmounts = (...invoices) =>
    Promise.all(invoices.map(async ({ id }) => (await call("getInvoice", { id })).rest));
  return { ...house, call, rests: loadOpenAmounts };
}

describe("payer accounts", () => {
  it("a flat's buyer gets a separate account without the seller's debt, and a manager can merge duplicate accounts", async () => {
    const { call, addUnit } = await openHouse();
    const bea = { name: "Bea Buyer", from: "2026-02-01" };
    const units = [
      {
        unitId: addUnit("1", {}),
        holders: [{ name: "Sam Seller", to: "2026-01-31" }, bea],
      },
      { unitId: addUnit("2", {}), holders: [{ ...bea, name: "bea buyer" }] },
    ];
    await call("putFeeUnits", { units });
    const plan = await call("createPlan", {
      name: "Fee",
      basis: "unit",
      amount: 25_000,
      interval: "month",
      from: "2026-01-01",
    });
    const charge = async (period) =>
      call("issueRun", { id: (await call("createRun", { id: plan.id, period })).id });
    const debtors = async () =>
      (await call("listDebtors")).items.map(({ name, open }) => `${name} ${open}`);
    for (const period of ["2026-01", "2026-02", "2026-03"]) await charge(period);
    expect(await debtors()).toEqual([
      "Bea Buyer 50000",
      "bea buyer 50000",
      "Sam Seller 25000",
    ]);
    const [second, { id }] = (await call("listPayerAccounts", { q: "BUYER elm" })).items;
    await call("createAccountReceipt", { id: second.id, ...cash, amount: 60_000 });
    await expectRejection(
      call("mergePayerAccounts", { id, accountId: id }),
      "ACCOUNT_SAME",
    );
    expect(
      (await call("mergePayerAccounts", { id, accountId: second.id })).balances,
    ).toMatchObject([{ balance: 40_000, credit: 0 }]);
    await charge("2026-04");
    expect(await debtors()).toEqual(["bea buyer 90000", "Sam Seller 25000"]);
  });

  it("a payer keeps the same account, and search still finds it, after their name, address and IBAN change", async () => {
    const { id, call, charge, asManager } = await openHouse();
    const { accountId } = await charge(100);
    const change = (fields) => call("updatePayerAccount", { id: accountId, ...fields });
    await expectRejection(change({ ibans: ["DE00"] }), "IBAN_INVALID");
    await expectRejection(change({ payerId: newId() }), "PAYER_UNKNOWN");
    const buyer = { name: "Ida Größe", address: "2 Oak Street" };
    await change({ ...buyer, ibans: [ANN] });
    const lines = [{ text: "Fee", unitPrice: 100 }];
    const draft = await asManager("billing.createInvoice", {
      buildingId: id,
      accountId,
      lines,
    });
    expect(await call("issueInvoice", { id: draft.id })).toMatchObject({
      buyer,
      previousBalance: 100,
    });
    for (const name of ["Ida Test", "Ida Größe"])
      expect((await charge(100, name)).accountId).toBe(accountId);
    await charge(100, "Otto Other");
    for (const q of ["grosse", ANN.slice(8), "$name"])
      expect((await call("listPayerAccounts", { q })).items).toHaveLength(
        q === "$name" ? 0 : 1,
      );
    expect((await call("listPayerAccounts", { has: "credit" })).items).toEqual([]);
    expect((await asManager("billing.listInvoices", { accountId })).items).toHaveLength(
      4,
    );
  });
});

describe("a payer's credit", () => {
  it("credit from a credit note pays other invoices, can be reallocated, and can be repaid only once", async () => {
    const { call, charge, rests: loadOpenAmounts, balances } = await openHouse();
    const [first, second, third] = [
      await charge(1_000),
      await charge(300),
      await charge(400),
    ];
    const id = first.accountId;
    await call("createReceipt", { id: first.id, ...cash });
    await call("creditInvoice", { id: first.id, amount: 300, reason: "Too much." });
    expect(await loadOpenAmounts(first, second, third)).toEqual([0, 0, 400]);
    const [allocation] = (await call("listAllocations", { id, invoiceId: second.id }))
      .items;
    await call("undoAllocation", { id: allocation.id });
    expect((await call("listDebtors")).totals).toMatchObject([
      { balance: 400, open: 700, credit: 300, prepaid: 0 },
    ]);
    const allocate = (amount) =>
      call("allocateCredit", { id, invoiceId: third.id, amount });
    await expectRejection(allocate(301), "ABOVE_CREDIT");
    await allocate(100);
    expect(await loadOpenAmounts(first, second, third)).toEqual([0, 300, 300]);
    await expectRejection(
      call("createRepayment", { id, ...cash, amount: 201 }),
      "ABOVE_CREDIT",
    );
    const results = await Promise.allSettled(
      [1, 2, 3].map(() => call("createRepayment", { id, ...cash })),
    );
    expect(results.map(({ reason }) => reason?.status ?? 201).sort()).toEqual([
      201, 409, 409,
    ]);
    expect(await balances()).toEqual({ cash: 800, receivable: 600, revenue: -1_400 });
  });

  it("a manager can match an unmatched bank transfer to an invoice, but only once", async () => {
    const { call, charge, rests: loadOpenAmounts, upload } = await openHouse();
    const [first, second] = [await charge(1_000), await charge(1_000, "Otto Other")];
    await upload([{ amount: "77.00", text: "from a stranger" }]);
    const [{ id, status }] = (await call("listTransfers")).items;
    expect(status).toBe("open");
    await call("matchTransfer", { id, invoiceId: first.id });
    await expectRejection(
      call("matchTransfer", { id, invoiceId: second.id }),
      "TRANSFER_SETTLED",
    );
    expect(await loadOpenAmounts(first, second)).toEqual([0, 1_000]);
  });
});

describe("opening balances", () => {
  it("an opening debt is not booked as revenue, is paid before invoices, and appears on the account statement", async () => {
    const { call, charge, rests: loadOpenAmounts, balances } = await openHouse();
    await expectRejection(call("createPayerAccount"), "ACCOUNT_NAME_MISSING");
    const { id } = await call("createPayerAccount", { name: "Ida Test" });
    const enter = (amount, day = "2025-12-31") =>
      call("createOpeningBalance", { id, amount, day });
    await expectRejection(enter(0), "OPENING_BALANCE_ZERO");
    await expectRejection(enter(1, "2199-01-01"), "DAY_AHEAD");
    await enter(4_000);
    await expectRejection(enter(1), "OPENING_BALANCE_EXISTS");
    const invoice = await charge(2_500);
    await call("createAccountReceipt", { id, ...cash, amount: 5_000 });
    expect([invoice.previousBalance, await loadOpenAmounts(invoice)]).toEqual([
      4_000,
      [1_500],
    ]);
    expect(await balances()).toEqual({
      cash: 5_000,
      opening: -4_000,
      receivable: 1_500,
      revenue: -2_500,
    });
    expect(await call("getAccountStatement", { id, from: "2026-01-01" })).toMatchObject({
      opening: 4_000,
      lines: [
        { day, kind: "payment", amount: -5_000, balance: -1_000 },
        { kind: "invoice", number: invoice.number, text: "Fee", balance: 1_500 },
      ],
      closing: 1_500,
    });
    expect(
      (await call("getAccountStatement", { id, to: "2026-01-01" })).lines,
    ).toMatchObject([{ kind: "opening" }]);
    const text = await textOfPdf(
      await buffer(await call("printAccountStatement", { id, language: "de" })),
    );
    for (const part of ["Ida Test", "Anfangssaldo", invoice.number, "Zu zahlen", "15,00"])
      expect(text).toContain(part);
  });

  it("reversing a wrong opening credit reopens the invoice that it paid", async () => {
    const { call, charge, rests: loadOpenAmounts } = await openHouse();
    const invoice = await charge(500);
    const enter = (amount) =>
      call("createOpeningBalance", { id: invoice.accountId, amount, day });
    const wrong = { id: (await enter(-800)).id, reason: "The wrong sign." };
    expect(await loadOpenAmounts(invoice)).toEqual([0]);
    await call("reverseAccountItem", wrong);
    await expectRejection(call("reverseAccountItem", wrong), "RECEIPT_REVERSED");
    await enter(800);
    expect(
      (await call("getPayerAccount", { id: invoice.accountId })).balances,
    ).toMatchObject([{ balance: 1_300, overdue: 800 }]);
  });
});

it("the account checker used by the fault tests detects a missing posting, a missing allocation and an unbooked transfer", async () => {
  const { call, charge } = await openHouse();
  await call("createOpeningBalance", {
    id: (await charge(500)).accountId,
    amount: -800,
    day,
  });
  const books = await loadLedgerAccounts(billing.db);
  const faults = (changed) => findAccountFaults({ ...books, ...changed }).join();
  const postings = books.postings.filter(({ cause }) => !cause.startsWith("opening."));
  expect(faults({ postings })).toMatch(/more than the account/);
  expect(faults({ allocations: books.allocations.slice(1) })).toMatch(
    /allocations of .* are off/,
  );
  const transfers = [{ buildingId: "b", currency: "EUR", amount: 5, status: "open" }];
  expect(faults({ transfers })).toMatch(/-5 more on bank:b/);
});
