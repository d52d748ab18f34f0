/** Tests how a manager corrects the books: reversals, write-offs, and redrafted, discarded or credited fee runs. */
import { describe, expect, it } from "@jest/globals";
import { DAY_MS, newId } from "#backbone/basics";
import { findDailyFaults } from "#harness/daily-books";
import { loadLedgerAccounts } from "#harness/payer-accounts";
import {
  POSTINGS,
  type PostingDoc,
} from "../../../services/billing/books/ledger/postings.ts";
import { correctBalances } from "../../../services/billing/books/ledger/rebuild-balances.ts";
import { redateReversals } from "../../../services/billing/migrations/redate-reversals.ts";
import {
  RUNS,
  type RunDoc,
} from "../../../services/billing/sources/house-fees/repository.ts";
import { setUpBilling } from "../../support/services/billing.ts";

const billing = await setUpBilling();
const { day } = billing;
const reason = "One zero too many";
const FEE = {
  name: "Fee",
  basis: "unit",
  amount: 250_000,
  interval: "month",
  from: "2026-01-01",
} as const;

const expectRejection = (call: Promise<unknown>, code: string) =>
  expect(call).rejects.toMatchObject({ code });
const readAudit = async (buildingId: string): Promise<string[]> =>
  (await billing.published("books.corrected", { buildingId }))
    .map(({ step }) => step)
    .filter((step) => step !== "invoice_issued");

async function openWithDebt() {
  const house = await billing.openHouse();
  const { asManager } = house;
  const { id: invoiceId, accountId = "" } = await house.charge(25_000);
  return {
    ...house,
    invoiceId,
    accountId,
    readInvoice: () => asManager("billing.getInvoice", { id: invoiceId }),
    pay: (amount: number, on = day()) =>
      asManager("billing.createAccountReceipt", {
        id: accountId,
        way: "cash",
        day: on,
        amount,
        separate: true,
      }),
    writeOff: (more: object = {}) =>
      asManager("billing.createWriteOff", { id: accountId, day: day(), reason, ...more }),
    reverse: ({ id }: { id: string }) =>
      asManager("billing.reverseAccountItem", { id, reason }),
  };
}

describe("reversals", () => {
  it("a reversal is dated on the day of the mistake, or on the first open day if that period is closed", async () => {
    const { id, asManager, pay, reverse, balances } = await openWithDebt();
    const early = await pay(700, day(-30));
    await reverse(await pay(250_000, day(-20)));
    await pay(25_000, day(-20));
    await asManager("billing.closePeriod", { id, until: day(-10) });
    await reverse(early);
    expect(await balances(day(-10))).toMatchObject({ cash: 25_700 });
    expect(await balances(day(-9))).toMatchObject({ cash: 25_000 });
    expect(await readAudit(id)).toEqual(["item_reversed", "item_reversed"]);
  });

  it("the upgrade corrects the dates of reversals made by release 1.0.0, and lists those that a closed period blocks", async () => {
    const { id, asManager, invoiceId, pay, reverse, upload, balances } =
      await openWithDebt();
    const early = await pay(700, day(-30));
    await asManager("billing.closePeriod", { id, until: day(-25) });
    await reverse(early);
    await reverse(await pay(250_000, day(-5)));
    await upload([{ amount: "10.00", day: day(-4), name: "Somebody" }]);
    for (const transfer of (await asManager("billing.listTransfers", { id })).items) {
      await asManager("billing.matchTransfer", { id: transfer.id, invoiceId });
      await asManager("billing.releaseTransfer", { id: transfer.id });
    }
    const postings = billing.db.collection<PostingDoc>(POSTINGS);
    await postings.updateMany(
      { buildingId: id, cause: /\.(reversed|released)\// },
      { $set: { day: day() }, $unset: { undoes: "", movedOn: "" } },
    );
    await billing.broker.backbone
      .store("billing", {})
      .inTransaction((tx) => correctBalances(tx, id));
    await asManager("billing.closePeriod", { id, until: day(-10) });
    expect(await balances(day(-1))).toMatchObject({ cash: 250_700 });
    expect(findDailyFaults(await loadLedgerAccounts(billing.db))).toContain(
      `${early.id} moves receivable on ${day()} by 700, which is not its day.`,
    );
    const [today, before] = [await balances(), await postings.countDocuments()];

    const warnings: unknown[] = [];
    const logger = { info() {}, warn: (text: unknown) => warnings.push(text) };
    await redateReversals(billing.db, logger);
    await asManager("billing.closePeriod", { id, until: day(-1) });
    await redateReversals(billing.db, logger);

    expect(await balances(day(-10))).toEqual({ cash: 700, receivable: -700 });
    expect(await balances(day(-9))).toEqual({});
    expect(await balances(day(-1))).toEqual({ bank: 1_000, unallocated: -1_000 });
    expect(await balances()).toEqual(today);
    expect(await postings.countDocuments()).toBe(before + 3 * 4);
    const { items } = await asManager("billing.listPeriods", { id });
    expect(items.map(({ misdated = [] }) => misdated)).toMatchObject([
      [],
      [{ day: day(-30), reversedOn: day(), amount: 700, name: "Ida Test" }],
      [],
    ]);
    expect(warnings).toEqual([expect.stringContaining(day(-10))]);
  });
});

describe("write-offs", () => {
  it("a write-off settles an invoice without reducing revenue, and reversing it reopens the invoice", async () => {
    const house = await openWithDebt();
    await house.pay(5_000);
    await house.charge(100);
    const item = await house.writeOff({ invoiceId: house.invoiceId });
    expect(await house.readInvoice()).toMatchObject({ rest: 0, writtenOff: 20_000 });
    expect(await house.balances()).toEqual({
      cash: 5_000,
      receivable: 100,
      written_off: 20_000,
      revenue: -25_100,
    });
    await house.reverse(item);
    expect(await house.readInvoice()).toMatchObject({
      status: "partly_paid",
      rest: 20_000,
      writtenOff: 0,
    });
    expect(await readAudit(house.id)).toEqual(["debt_written_off", "item_reversed"]);
  });

  it("a credit note on a written-off invoice reduces the write-off first, instead of giving the payer credit", async () => {
    const {
      asManager,
      invoiceId: id,
      writeOff,
      pay,
      reverse,
      balances,
    } = await openWithDebt();
    const item = await writeOff({ amount: 20_000 });
    await pay(5_000);
    await asManager("billing.creditInvoice", { id, amount: 8_000, reason });
    expect(await balances()).toEqual({
      cash: 5_000,
      written_off: 12_000,
      revenue: -17_000,
    });
    await reverse(item);
    expect(await balances()).toEqual({
      cash: 5_000,
      receivable: 12_000,
      revenue: -17_000,
    });
  });

  it("reversing an opening balance also undoes its write-off", async () => {
    const {
      asManager,
      accountId: id,
      writeOff,
      reverse,
      balances,
    } = await openWithDebt();
    const opening = await asManager("billing.createOpeningBalance", {
      id,
      day: day(-9),
      amount: 900,
    });
    expect(await writeOff({ day: day(-5) })).toMatchObject({ amount: 900 });
    await reverse(opening);
    expect(await balances(day(-5))).toEqual({});
  });

  it("rejects a write-off that exceeds the payer's debt on that day, or names another payer's invoice", async () => {
    const { writeOff, charge, pay } = await openWithDebt();
    await expectRejection(writeOff({ amount: 25_001 }), "WRITE_OFF_ABOVE_DEBT");
    await expectRejection(writeOff({ day: day(-1) }), "WRITE_OFF_ABOVE_DEBT");
    await expectRejection(
      writeOff({ invoiceId: (await charge(1, "Bob Baker")).id }),
      "NOT_FOUND",
    );
    await pay(25_000);
    await expectRejection(writeOff(), "INVOICE_PAID");
  });
});

describe("fee runs", () => {
  async function openWithDrafts() {
    const house = await billing.openHouse();
    const { asManager } = house;
    house.addUnit("A1", { name: "Ann Oak" });
    house.addUnit("A2", { name: "Ben Ash" });
    const { id: planId } = await asManager("billing.createPlan", {
      id: house.id,
      ...FEE,
    });
    const draft = () => asManager("billing.createRun", { id: planId, period: "2026-03" });
    const run = { id: (await draft()).id };
    return {
      ...house,
      run,
      draft,
      issue: () => asManager("billing.issueRun", run),
      change: (changes: object) =>
        asManager("billing.updatePlan", { id: planId, ...changes }),
      preview: (period = "2026-03") =>
        asManager("billing.previewPlan", { id: planId, period }),
      list: async (status: "draft" | "issued") =>
        (await asManager("billing.listInvoices", { runId: run.id, status: [status] }))
          .items,
    };
  }

  it("rejects issuing draft invoices after the fee plan's amount has changed, until the run is drafted again", async () => {
    const { change, preview, draft, issue, balances } = await openWithDrafts();
    await change({ amount: 25_000 });
    expect(await preview()).toMatchObject({
      total: 50_000,
      outdated: 2,
      missing: [{ amount: 25_000 }, { amount: 25_000 }],
    });
    await expectRejection(issue(), "RUN_OUTDATED");
    expect(await draft()).toMatchObject({ drafts: 2, draftTotal: 50_000 });
    await issue();
    expect(await balances()).toEqual({ receivable: 50_000, revenue: -50_000 });
  });

  it("a run must be drafted again after a payer or the fee plan's dates have changed", async () => {
    const { asManager, run, occupancy, change, issue, list } = await openWithDrafts();
    await change({ to: "2026-02-28" });
    await expectRejection(issue(), "RUN_OUTDATED");
    await change({ to: null, name: "House fee" });
    Object.assign(occupancy.people[0] ?? {}, { name: "Cy Elm" });
    await expectRejection(issue(), "RUN_OUTDATED");
    await asManager("billing.redraftRun", run);
    await issue();
    expect(
      (await list("issued"))
        .map(({ buyer, lines }) => `${buyer.name}: ${lines[0]?.text}`)
        .sort(),
    ).toEqual(["Ben Ash: House fee, A2", "Cy Elm: House fee, A1"]);
  });

  it("correcting the fees divides a removed flat's share among the remaining flats", async () => {
    const { id, asManager, addUnit, occupancy } = await billing.openHouse();
    for (const name of ["Ann Oak", "Ben Ash"]) addUnit(name, { name });
    for (const unit of occupancy.units) unit.share = 500;
    const plan = await asManager("billing.createPlan", {
      id,
      ...FEE,
      basis: "share",
      amount: 60_000,
    });
    const period = { id: plan.id, period: "2026-04" };
    const run = { id: (await asManager("billing.createRun", period)).id };
    await asManager("billing.issueRun", run);
    const listTotals = async () =>
      (
        await asManager("billing.listInvoices", {
          runId: run.id,
          status: ["issued", "overdue"],
        })
      ).items
        .map(({ total }) => total)
        .sort();
    const at = billing.clock().toISOString();
    occupancy.units[0].inUse = {
      first: true,
      changes: [{ at, from: "2026-04-16", value: false }],
    };
    const { corrections } = await asManager("billing.listFeeCorrections", { id });
    await asManager("billing.correctFees", {
      id,
      invoiceIds: corrections.map(({ invoiceId }) => invoiceId),
    });
    expect(await asManager("billing.previewPlan", period)).toMatchObject({
      mispriced: 0,
    });
    expect(await listTotals()).toEqual([15_000, 45_000]);
  });

  it("changing a fee plan's amount from a later period leaves earlier periods unchanged", async () => {
    const { change, preview } = await openWithDrafts();
    const readTotals = () =>
      Promise.all(
        ["2026-03", "2026-04", "2026-05"].map(
          async (period) => (await preview(period)).total,
        ),
      );
    await change({ amount: 100, amountFrom: "2026-04" });
    await change({ amount: 2_000, amountFrom: "2026-05" });
    await change({ amount: 200 });
    expect(await readTotals()).toEqual([500_000, 200, 400]);
    await change({ amount: 300, amountFrom: "2026-04" });
    expect(await readTotals()).toEqual([500_000, 600, 600]);
    expect(await preview()).toMatchObject({ outdated: 0 });
    await expectRejection(change({ amountFrom: "2026-04" }), "PLAN_AMOUNT_MISSING");
    await expectRejection(change({ amount: 1, amountFrom: "2026-Q2" }), "PERIOD_UNKNOWN");
  });

  it("discarding a run discards all its drafts and keeps its issued invoices", async () => {
    const { asManager, run, draft, list } = await openWithDrafts();
    const discard = () => asManager("billing.discardRun", run);
    expect(await discard()).toMatchObject({ status: "cancelled", drafts: 0 });
    expect(await draft()).toMatchObject({ status: "draft", drafts: 2 });
    await asManager("billing.issueInvoice", { id: (await list("draft"))[0]?.id ?? "" });
    expect(await discard()).toMatchObject({ status: "issued", drafts: 0, issued: 1 });
    await expectRejection(discard(), "RUN_ISSUED");
  });

  it("crediting a run cancels all its invoices, and money already paid goes to the replacement invoice", async () => {
    const { asManager, run, ...house } = await openWithDrafts();
    await house.issue();
    const id = (await house.list("issued"))[0]?.id ?? "";
    await asManager("billing.createReceipt", {
      id,
      way: "cash",
      day: day(),
      amount: 25_000,
    });
    await billing.clock.advance(DAY_MS);
    await house.change({ amount: 25_000 });
    expect(await house.preview()).toMatchObject({ mispriced: 2, runId: run.id });
    await asManager("billing.creditRun", { ...run, reason });
    expect(await asManager("billing.creditRun", { ...run, reason })).toMatchObject({
      status: "cancelled",
      credited: 2,
    });
    expect(await house.balances(day(-1))).toEqual({ cash: 25_000, receivable: -25_000 });
    await asManager("billing.redraftRun", run);
    await house.issue();
    expect(await house.list("issued")).toMatchObject([{ rest: 25_000 }]);
    expect(await readAudit(house.id)).toEqual([
      "plan_amount_changed",
      "run_credited",
      "run_redrafted",
    ]);
  });

  it("answers a repeated request with the same idempotency key as it did the first", async () => {
    const { asManager, run, draft } = await openWithDrafts();
    const { planId } = await draft();
    for (const [action, params] of [
      ["billing.createRun", { id: planId ?? "", period: "2026-04" }],
      ["billing.redraftRun", run],
    ] as const) {
      const send = () =>
        asManager(action, params, { meta: { idempotency: { action, key: "1" } } });
      const first = await send();
      expect(first).toMatchObject({ planId, drafts: 2 });
      expect(await send()).toEqual(first);
    }
  });

  it("rejects drafting while the run is being credited", async () => {
    const { asManager, run, draft } = await openWithDrafts();
    await billing.db
      .collection<RunDoc>(RUNS)
      .updateOne({ _id: run.id }, { $set: { status: "crediting" } });
    await expectRejection(draft(), "RUN_BUSY");
    await expectRejection(asManager("billing.redraftRun", run), "RUN_BUSY");
  });
});

it("rejects implausible dates (the year 226, ten years ahead), but accepts an ownership that began in 1961", async () => {
  const { id, accountId, asManager, addUnit, charge, pay, writeOff } =
    await openWithDebt();
  const unitId = addUnit("A1", { name: "Ann Oak" });
  const plan = await asManager("billing.createPlan", { id, ...FEE });
  const setOwnerFrom = (from: string) =>
    asManager("billing.putFeeUnits", {
      id,
      units: [{ unitId, holders: [{ name: "Ann Oak", from, to: "2999-12-31" }] }],
    });
  const [past, future] = ["0226-03-01", day(3_653)];
  const implausibleCalls = [
    () => pay(1, past),
    () => writeOff({ day: past }),
    () =>
      asManager("billing.createOpeningBalance", { id: accountId, day: past, amount: 1 }),
    () => asManager("billing.closePeriod", { id, until: past }),
    ...[past, future].flatMap((from) => [
      () => setOwnerFrom(from),
      () => charge(1, "Ida Test", { period: { from, to: from } }),
      () => asManager("billing.createPlan", { id, ...FEE, from }),
      () => asManager("billing.createRun", { id: plan.id, period: from.slice(0, 7) }),
    ]),
  ];
  for (const implausibleCall of implausibleCalls)
    await expectRejection(implausibleCall(), "DAY_IMPLAUSIBLE");
  const rows = [{ unit: "A1", text: "Key", amount: 1, due: future }];
  expect(
    await asManager("billing.importCharges", { id, rows, dryRun: true }),
  ).toMatchObject({ rejected: [{ path: "line 1, column due" }] });
  expect(await setOwnerFrom("1961-05-01")).toEqual({ changed: 1 });
});

it("a credit note for a mistaken invoice also cancels the invoice's reminder fees", async () => {
  const { id, asManager, charge, balances } = await billing.openHouse();
  await asManager("billing.updateBillingSettings", {
    id,
    reminderDays: [1],
    reminderFees: [500],
  });
  const payerId = newId();
  billing.users.set(payerId, { displayName: "Ida Test", email: null });
  const invoice = await charge(25_000, "Ida Test", { payerId });
  await billing.clock.advance(40 * DAY_MS);
  await asManager("billing.creditInvoice", { id: invoice.id, reason, amount: 1_000 });
  expect(await balances()).toMatchObject({ receivable: 24_500 });
  await asManager("billing.creditInvoice", { id: invoice.id, reason, isMistake: true });
  expect(await balances(day(-1))).toMatchObject({ receivable: 1_000 });
  expect(await balances()).toEqual({});
});
