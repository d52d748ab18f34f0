/** Tests payment reminders, and how reminder fees and write-offs are revised when a payment is found later. */
import { buffer } from "node:stream/consumers";
import { describe, expect, it } from "@jest/globals";
import { DAY_MS, newId } from "#backbone/basics";
import { addDays, toLocalDay } from "../../../services/billing/documents/basics/days.ts";
import { completeReminderFees } from "../../../services/billing/migrations/complete-reminder-fees.ts";
import { mergeReminderTimers } from "../../../services/billing/migrations/convert-timers.ts";
import { textOfPdf } from "../../support/documents.ts";
import { newActor, newResident } from "../../support/services/actors.ts";
import { setUpBilling } from "../../support/services/billing.ts";
import { startAtNoon } from "../../support/services/billing-days.ts";

const billing = await setUpBilling();
const today = () => toLocalDay(billing.clock(), "Europe/Berlin");
const day = (days = 0) => addDays(today(), days);
const advanceDays = (days) => billing.clock.advance(days * DAY_MS);
const expectRejection = (call, code) => expect(call).rejects.toMatchObject({ code });
const reason = "A mistake.";
const jobs = billing.db.collection("jobs");
const schedule = (...newJobs) =>
  billing.broker.backbone
    .store("billing", { actorId: "system:billing" })
    .inTransaction((tx) => tx.schedule(...newJobs));

/** Opens a building in which Ida has a user account, and an invoice of €250 that is due in four days. */
async function openWithInvoice(settings = {}) {
  // Reminders are sent in the morning. The clock starts at noon, so that the tests don't depend on the real time of
  // day.
  await startAtNoon(billing.clock);
  const house = await billing.openHouse();
  const { id, asManager } = house;
  const rules = { paymentDays: 4, reminderDays: [7], reminderFees: [500], ...settings };
  await asManager("billing.updateBillingSettings", { id, ...rules });
  const payerId = newId();
  billing.users.set(payerId, { displayName: "Ida Test", email: null });
  const charge = (amount) => house.charge(amount, "Ida Test", { payerId });
  const invoice = await charge(25_000);
  return {
    ...house,
    charge,
    invoice,
    accountId: invoice.accountId,
    payByBank: (on, amount = 25_000) =>
      house.upload([
        { amount: (amount / 100).toFixed(2), day: on, text: invoice.reference },
      ]),
    bookBank: (on) =>
      house.upload([
        { amount: "1.00", direction: "DBIT", day: on, text: "Water", name: "Waterworks" },
      ]),
    reminders: () => billing.published("payer_account.reminded", { buildingId: id }),
    /** Returns the level and the fee of each reminder of the invoice. */
    levels: async () =>
      (await billing.published("invoice.overdue", { invoiceId: invoice.id })).map(
        ({ level, fee }) => `${level} ${fee}`,
      ),
    list: () => asManager("billing.listReminders", { id }),
    owed: async (on) => (await house.balances(on)).receivable ?? 0,
    /** Turns reminders off, so that this building's timer does not run in later tests. */
    end: () => asManager("billing.updateBillingSettings", { id, reminderDays: [] }),
  };
}

describe("automatic reminders", () => {
  it("a reminder waits until bank statements are imported up to the due date and all transfers are matched", async () => {
    const { asManager, id, upload, bookBank, reminders, list, end } =
      await openWithInvoice();
    const [issuedOn, dueOn] = [day(), day(4)];
    await bookBank(day(-1));
    await advanceDays(13);
    expect(await list()).toMatchObject({
      bankBookedUntil: addDays(issuedOn, -1),
      items: [{ overdue: 25_000, waitsFor: "statement", waitingDueOn: dueOn }],
    });
    await upload([{ amount: "7.77", day: dueOn, text: "?", name: "Nobody" }]);
    await bookBank(day(-1));
    await advanceDays(1.1);
    expect((await list()).items).toMatchObject([{ waitsFor: "transfers" }]);
    expect(await reminders()).toEqual([]);
    const { items } = await asManager("billing.listTransfers", { id });
    await asManager("billing.ignoreTransfer", { id: items[0].id });
    await advanceDays(1.1);
    expect(await reminders()).toMatchObject([{ level: 1, fee: 500, way: "invoice" }]);
    await end();
  });

  it("a second reminder waits until bank statements are imported up to the first reminder and later transfers are matched", async () => {
    const { upload, bookBank, reminders, list, end } = await openWithInvoice({
      reminderDays: [3, 10],
    });
    await advanceDays(6);
    await bookBank(day());
    await advanceDays(1);
    const remindedOn = day();
    expect((await list()).items).toMatchObject([{ level: 1, waitsFor: null }]);
    await advanceDays(9);
    expect((await list()).items).toMatchObject([
      { level: 1, waitsFor: "statement", waitingDueOn: remindedOn },
    ]);
    await upload([{ amount: "7.77", day: addDays(remindedOn, 1), name: "Nobody" }]);
    await advanceDays(1);
    expect((await list()).items).toMatchObject([{ waitsFor: "transfers" }]);
    expect(await reminders()).toHaveLength(1);
    await end();
  });

  it("an invoice that was overdue before reminders were enabled gets its reminders one at a time", async () => {
    const { id, asManager, levels, end } = await openWithInvoice({
      reminderDays: [],
      reminderFees: [],
    });
    await advanceDays(60);
    await asManager("billing.updateBillingSettings", {
      id,
      reminderDays: [3, 10],
      reminderFees: [0, 250],
    });
    await advanceDays(5);
    expect(await levels()).toEqual(["1 0"]);
    await advanceDays(3);
    expect(await levels()).toEqual(["1 0", "2 250"]);
    await end();
  });

  it("a reopened invoice gets its last reminder again, without a second reminder fee", async () => {
    const { asManager, invoice, levels, end } = await openWithInvoice();
    const cash = { id: invoice.id, way: "cash", day: day() };
    const pay = () => asManager("billing.createReceipt", cash);
    const reverse = ({ id }) => asManager("billing.reverseReceipt", { id, reason });
    const receipt = await pay();
    await advanceDays(30);
    await reverse(receipt);
    await advanceDays(2);
    expect(await levels()).toEqual(["1 500"]);
    await reverse(await pay());
    await advanceDays(2);
    await advanceDays(30);
    expect(await levels()).toEqual(["1 500", "1 0"]);
    await end();
  });

  it("no reminder is sent while an online payment is processing", async () => {
    const { invoice, levels, end } = await openWithInvoice();
    const payments = billing.db.collection("payments");
    const payment = {
      _id: newId(),
      holds: `invoice/${invoice.id}`,
      status: "processing",
    };
    await payments.insertOne(payment);
    await advanceDays(20);
    expect(await levels()).toEqual([]);
    await payments.deleteOne(payment);
    await advanceDays(2);
    expect(await levels()).toEqual(["1 500"]);
    await end();
  });

  it("one reminder lists all of the account's debts, including the opening balance, and charges one fee", async () => {
    const {
      asManager,
      accountId: id,
      charge,
      reminders,
      owed,
      end,
    } = await openWithInvoice();
    await charge(1_000);
    await advanceDays(6);
    await asManager("billing.createOpeningBalance", {
      id,
      day: day(-90),
      amount: 30_000,
    });
    await advanceDays(8);
    await advanceDays(30);
    expect(await reminders()).toMatchObject([
      { overdue: 56_000, fee: 500, way: "account" },
    ]);
    expect(await owed()).toBe(56_500);
    const { notice } = await billing.call("billing.reminderNotice", {
      id,
      currency: "EUR",
    });
    expect(notice.debts.map(({ kind, rest }) => `${kind} ${rest}`)).toEqual([
      "opening 30000",
      "invoice 25000",
      "invoice 1000",
      "invoice 500",
    ]);
    await end();
  });

  it("a payer without an e-mail address is flagged as needing a letter until the manager records a reminder by letter", async () => {
    const { id: buildingId, asManager } = await billing.openHouse();
    await asManager("billing.updateBillingSettings", {
      id: buildingId,
      reminderDays: [7],
    });
    const { id } = await asManager("billing.createPayerAccount", {
      id: buildingId,
      name: "Dirk",
    });
    await asManager("billing.createOpeningBalance", {
      id,
      day: day(-90),
      amount: 30_000,
    });
    const list = async () =>
      (await asManager("billing.listReminders", { id: buildingId })).items;
    expect(await list()).toMatchObject([
      { level: 0, isReachable: false, isLetterDue: false },
    ]);
    await advanceDays(8);
    expect(await list()).toMatchObject([{ level: 1, isLetterDue: true }]);
    await expectRejection(asManager("billing.remindPayer", { id }), "PAYER_UNREACHABLE");
    expect(
      (await asManager("billing.remindPayer", { id, way: "letter" })).itemIds,
    ).toHaveLength(1);
    expect(await list()).toMatchObject([{ level: 1, isLetterDue: false }]);
  });
});

it("an invoice that is due at noon, as after a change of the time zone, becomes overdue only at the end of that day", async () => {
  const { id: buildingId, asManager, invoice, end } = await openWithInvoice();
  await end();
  const { id, dueAt } = invoice;
  const noon = new Date(Date.parse(dueAt) - DAY_MS / 2);
  await billing.db
    .collection("invoices")
    .updateOne({ _id: id }, { $set: { dueAt: noon } });
  await jobs.deleteMany({ "data.buildingId": buildingId });
  const key = `${buildingId}/${noon.getTime()}`;
  await schedule({ kind: "invoices-due", key, data: { buildingId }, dueAt: noon });
  await advanceDays((noon - billing.clock()) / DAY_MS + 0.1);
  expect(await asManager("billing.getInvoice", { id })).toMatchObject({
    status: "issued",
    dueAt,
  });
  await advanceDays(0.5);
  expect((await asManager("billing.getInvoice", { id })).status).toBe("overdue");
});

it("an earlier release's reminder timers become one timer, which sends the reminder", async () => {
  const { id: buildingId, invoice, end } = await openWithInvoice();
  await advanceDays(6);
  await jobs.deleteMany({ "data.buildingId": buildingId });
  const dueAt = new Date(invoice.dueAt);
  const timers = [7, 21].map((days, level) => ({
    _id: `invoice-reminders/${buildingId}/${dueAt.getTime()}/${level}`,
    kind: "invoice-reminders",
    data: { buildingId, dueAt, level },
    dueAt: new Date(dueAt.getTime() + days * DAY_MS),
  }));
  await jobs.insertMany(timers.toReversed());
  await billing.upgrade(mergeReminderTimers);
  expect(await jobs.find({ "data.buildingId": buildingId }).toArray()).toMatchObject([
    { kind: "reminders-due", dueAt: timers[0].dueAt },
  ]);
  await advanceDays(7);
  await end();
  expect(await billing.published("invoice.overdue", { buildingId })).toMatchObject([
    { level: 1 },
  ]);
});

it("a reminder fee that an earlier release has left waiting is charged for its one invoice", async () => {
  const { id: buildingId, invoice, end } = await openWithInvoice();
  await end();
  const data = { invoiceId: invoice.id, buildingId, level: 1, amount: 500 };
  const dueAt = new Date(billing.clock().getTime() + DAY_MS);
  await schedule({ kind: "reminder-fee", key: `${invoice.id}/1`, data, dueAt });
  await billing.upgrade(completeReminderFees);
  await advanceDays(1);
  expect(
    await billing.db
      .collection("invoices")
      .findOne({ source: `reminder/${invoice.id}/1` }),
  ).toMatchObject({ total: 500, feeOf: { invoiceIds: [invoice.id] } });
});

it("the invoice list filters by flat, payer, number, dates and status, and shows only what the caller may see", async () => {
  const {
    id: buildingId,
    manager,
    asManager,
    addUnit,
    invoice: first,
    end,
  } = await openWithInvoice();
  await end();
  await billing.clock.advance(1_000);
  const { payerId } = first;
  const draft = (payer) =>
    asManager("billing.createInvoice", {
      buildingId,
      lines: [{ text: "Key", unitPrice: 100 }],
      ...payer,
    });
  const { id } = await draft({ buyer: { name: "Cem", address: "1 Elm Street" } });
  const [second, third] = [
    await asManager("billing.issueInvoice", { id }),
    await draft({ payerId }),
  ];
  const unitId = addUnit("1", { name: "Cem" });
  // Sets `unitId` directly, as a run of house fees would.
  await billing.db.collection("invoices").updateOne({ _id: id }, { $set: { unitId } });
  const find = async (query, actor = manager) =>
    (await billing.as(actor)("billing.listInvoices", query)).items.map((item) => item.id);
  for (const [query, invoices] of [
    [{ status: "draft" }, [third]],
    [{ status: ["draft", "issued"] }, [third, second, first]],
    [{ status: ["paid", "overdue"] }, []],
    [{ unitId }, [second]],
    [{ payerId }, [third, first]],
    [{ payerId, status: "issued" }, [first]],
    [{ number: first.number.toLowerCase() }, [first]],
    [{ issuedFrom: second.issuedAt }, [second]],
    [{ issuedTo: second.issuedAt }, [first]],
    [{ dueFrom: first.dueAt }, [second, first]],
    [{ dueTo: first.dueAt }, []],
  ])
    expect([query, await find(query)]).toEqual([query, invoices.map((item) => item.id)]);
  const neighbour = newResident(buildingId);
  expect(await find({ payerId }, { ...neighbour, userId: payerId })).toEqual([first.id]);
  for (const stranger of [neighbour, newActor("manager", newId())])
    expect(await find({ payerId, number: first.number }, stranger)).toEqual([]);
});

describe("reminder fees", () => {
  it("the fee is cancelled when a statement shows an earlier payment, and restored when the statement is withdrawn", async () => {
    const { asManager, payByBank, owed, end } = await openWithInvoice();
    const paidOn = day();
    await advanceDays(13);
    const chargedOn = day();
    await end();
    await advanceDays(10);
    expect(await owed(chargedOn)).toBe(25_500);
    const { id } = await payByBank(paidOn);
    expect([await owed(chargedOn), await owed()]).toEqual([0, 0]);
    await asManager("billing.withdrawStatement", { id, reason });
    expect([await owed(chargedOn), await owed()]).toEqual([25_500, 25_500]);
    await payByBank(paidOn);
    expect([await owed(chargedOn), await owed()]).toEqual([0, 0]);
  });

  it("a reminder fee that an earlier release charged wrongly is cancelled when the payer's next invoice is issued", async () => {
    const { accountId, payByBank, charge, owed, end } = await openWithInvoice();
    const paidOn = day();
    await advanceDays(13);
    await end();
    // Hides the fee while the payment is imported, so that it stays uncancelled, as an earlier release would have left
    // it.
    const invoices = billing.db.collection("invoices");
    const fee = await invoices.findOne({ accountId, feeOf: { $exists: true } });
    await invoices.updateOne({ _id: fee._id }, { $unset: { feeOf: "", source: "" } });
    await payByBank(paidOn);
    await invoices.updateOne({ _id: fee._id }, { $set: { source: fee.source } });
    await billing.upgrade(completeReminderFees);
    await advanceDays(10);
    expect(await owed()).toBe(500);
    await charge(100);
    expect(await owed()).toBe(100);
    expect(await invoices.findOne({ _id: fee._id })).not.toHaveProperty("isUnchecked");
  });

  it("the fee stays if only a part of the debt was paid before the reminder", async () => {
    const { payByBank, owed, end } = await openWithInvoice();
    const issuedOn = day();
    await advanceDays(13);
    await end();
    await advanceDays(2);
    await payByBank(issuedOn, 24_000);
    await payByBank(day(), 1_000);
    expect(await owed()).toBe(500);
  });
});

it("a later payment reduces a write-off, and reversing the payment restores the write-off", async () => {
  const { asManager, accountId: id, balances, end } = await openWithInvoice();
  await end();
  await advanceDays(3);
  const writtenOffOn = day(-1);
  const writeOff = await asManager("billing.createWriteOff", {
    id,
    day: writtenOffOn,
    reason,
  });
  const pay = (on, amount) =>
    asManager("billing.createAccountReceipt", { id, way: "cash", day: on, amount });
  await pay(day(-2), 10_000);
  const second = await pay(day(), 20_000);
  expect(await balances()).toEqual({
    cash: 30_000,
    receivable: -5_000,
    revenue: -25_000,
  });
  await asManager("billing.reverseAccountItem", { id: second.id, reason });
  const settled = { cash: 10_000, written_off: 15_000, revenue: -25_000 };
  expect([await balances(writtenOffOn), await balances()]).toEqual([settled, settled]);
  await asManager("billing.reverseAccountItem", { id: writeOff.id, reason });
  await pay(day(), 1);
  expect(await balances()).toEqual({
    cash: 10_001,
    receivable: 14_999,
    revenue: -25_000,
  });
});

it("rejects recording a payment or repayment that looks like a duplicate", async () => {
  const { asManager, accountId: id, invoice, charge, end } = await openWithInvoice();
  await end();
  const cash = { way: "cash", day: day(), amount: 100 };
  await asManager("billing.createReceipt", { id: invoice.id, ...cash });
  await expectRejection(
    asManager("billing.createReceipt", { id: invoice.id, ...cash }),
    "RECEIPT_RECORDED",
  );
  await expectRejection(
    asManager("billing.createAccountReceipt", { id, ...cash, day: day(-1) }),
    "RECEIPT_RECORDED",
  );
  await asManager("billing.createReceipt", { id: (await charge(100)).id, ...cash });
  await asManager("billing.createAccountReceipt", { id, ...cash, separate: true });
  await expectRejection(
    asManager("billing.createReceipt", { id: invoice.id, ...cash }),
    "RECEIPT_RECORDED",
  );
  await asManager("billing.createAccountReceipt", { id, ...cash, amount: 99_000 });
  for (const separate of [undefined, true])
    await asManager("billing.createRepayment", { id, ...cash, separate });
  await expectRejection(
    asManager("billing.createRepayment", { id, ...cash }),
    "RECEIPT_RECORDED",
  );
});

it("a reminder letter for an opening balance names the flat and the manager, and has a working payment reference", async () => {
  const {
    id: buildingId,
    asManager,
    addUnit,
    charge,
    upload,
  } = await billing.openHouse();
  await charge(30_000, "Not Due");
  const unitId = addUnit("A 1", { name: "Otto Owner" });
  const { id } = await asManager("billing.createPayerAccount", {
    id: buildingId,
    name: "Otto Owner",
    unitId,
  });
  await asManager("billing.createOpeningBalance", { id, day: day(-90), amount: 30_000 });
  expect(
    (await asManager("billing.listAllDebtors", { overdue: true })).items,
  ).toMatchObject([{ accountId: id }]);
  expect(
    (await asManager("billing.listPayerAccounts", { id: buildingId, has: "overdue" }))
      .items,
  ).toMatchObject([{ id }]);
  const pdf = await buffer(await asManager("billing.printReminder", { id }));
  const text = (await textOfPdf(pdf)).replace(/\s+/g, " ");
  expect(text).toMatch(
    /Flat: A 1 .* by \d+ \w+ \d{4}.*sincerely, Mara Manager .*\+493023125000/,
  );
  const [reference] = /RF\d\d \w{4} \w{4}\b/.exec(text);
  await upload([
    { amount: "300.00", day: day(), name: "His Aunt", text: `Rest ${reference} thanks` },
  ]);
  expect(
    (await asManager("billing.listTransfers", { id: buildingId })).items,
  ).toMatchObject([{ status: "matched", parts: [{ accountId: id, amount: 30_000 }] }]);
});
