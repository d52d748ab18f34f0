/** Tests the bills of jobs on account: disputes, what a provider must pay back, and marking a bill as paid. */
import { describe, expect, it } from "@jest/globals";
import { DAY_MS, newId } from "#backbone/basics";
import { addDays } from "../../../services/billing/documents/basics/days.ts";
import { scheduleDisputeCheck } from "../../../services/billing/migrations/hold-disputed-bills.ts";
import { noteOverpaidBills } from "../../../services/billing/migrations/note-overpaid-bills.ts";
import { jobBills } from "../../../services/billing/sources/job-bills/repository.ts";
import { newActor } from "../../support/services/actors.ts";
import { setUpBilling } from "../../support/services/billing.ts";

const billing = await setUpBilling();
const rejects = (request, code) => expect(request).rejects.toMatchObject({ code });

async function openHouse() {
  const house = await billing.openHouse();
  const { id: buildingId, asManager } = house;
  const firm = newActor("provider", buildingId);
  async function completeJob(amount = 30_000) {
    const [id, time] = [newId(), billing.clock().toISOString()];
    const job = {
      jobId: id,
      quoteId: newId(),
      title: "Repair the gate",
      providerId: newId(),
      providerUserId: firm.userId,
      customerId: null,
      buildingId,
      ticketId: null,
      startsAt: time,
      endsAt: time,
      reason: null,
      amount,
      currency: "EUR",
      commission: 0,
      paymentId: null,
      onAccount: true,
      actorId: newId(),
    };
    const deliver = (
      from,
      to,
      version,
      refundAmount = null,
      type = "job.status_changed",
    ) => billing.deliver(type, { ...job, from, to, version, refundAmount });
    const get = async () =>
      (await asManager("billing.listJobBills", { id: buildingId })).items.find(
        (bill) => bill.id === id,
      );
    await deliver("delivered", "completed", 5);
    return {
      id,
      get,
      deliver,
      reference: (await get()).reference,
      dispute: () => deliver("completed", "disputed", 6),
      settle: (params = {}) => asManager("billing.settleJobBill", { id, ...params }),
      reopen: () => asManager("billing.reopenJobBill", { id }),
      clear: (outcome, amount?) =>
        asManager("billing.clearProviderDebt", {
          id,
          outcome,
          ...(amount && { amount }),
        }),
      listDebits: async () =>
        (await asManager("billing.listJobBillDebits", { id })).items,
    };
  }
  return {
    ...house,
    firm,
    completeJob,
    debit: (amount, text) =>
      house.upload([{ amount, text, day: billing.day(), direction: "DBIT" }]),
    listDebts: async () =>
      ((await asManager("billing.previewPayoutRun", { id: buildingId })).debts ?? []).map(
        ({ overpaid }) => overpaid,
      ),
    overview: () => billing.call("billing.getOverview", { buildingId }),
  };
}

describe("a disputed bill", () => {
  it("is not offered for payment until the provider has won", async () => {
    const house = await openHouse();
    const bill = await house.completeJob();
    await bill.dispute();
    expect(await bill.get()).toMatchObject({ status: "ordered", isDisputed: true });
    expect(await house.overview()).toMatchObject({ openBills: 0 });
    await rejects(bill.settle(), "BILL_NOT_OPEN");
    await bill.deliver("disputed", "completed", 7);
    expect(await bill.get()).toMatchObject({
      status: "open",
      isDisputed: false,
      amount: 30_000,
    });
    expect(await house.overview()).toMatchObject({ openBills: 1 });
  });

  it("is held back by a migration if 1.9.0 has left it open", async () => {
    const house = await openHouse();
    const [disputed, other] = [await house.completeJob(), await house.completeJob()];
    await jobBills(billing.db).updateMany(
      { buildingId: house.id },
      { $unset: { price: "" } },
    );
    const time = billing.clock().toISOString();
    const visit = { name: null, startsAt: time, endsAt: time, isOff: false };
    billing.answers["marketplace.visitOf"] = ({ id }) => ({
      ...visit,
      isOpen: id === disputed.id,
    });
    const store = billing.broker.backbone.store("billing", { actorId: "system:billing" });
    await scheduleDisputeCheck(billing.db, { info() {} }, store);
    await house.overview();
    expect(await disputed.get()).toMatchObject({ status: "ordered", isDisputed: true });
    expect(await other.get()).toMatchObject({ status: "open" });
    await disputed.deliver("disputed", "completed", 7);
    expect(await disputed.get()).toMatchObject({ status: "open", isDisputed: false });
  });

  it("is reduced by job.price_reduced after a node of 1.9.0 has booked the decision at the full price", async () => {
    const house = await openHouse();
    const bill = await house.completeJob();
    await bill.deliver("disputed", "completed", 7);
    for (const _ of [1, 2])
      await bill.deliver("disputed", "completed", 7, 6_000, "job.price_reduced");
    expect(await house.balances()).toEqual({ outgoing: 24_000, payable: -24_000 });
  });
});

describe("a paid bill that is not owed", () => {
  async function payAndCancel() {
    const house = await openHouse();
    const bill = await house.completeJob();
    const statement = await house.debit("300.00", bill.reference);
    await bill.dispute();
    await bill.deliver("disputed", "cancelled", 7, 30_000);
    return { house, bill, statement };
  }

  it("is a debt until it is repaid or written off", async () => {
    const { house, bill } = await payAndCancel();
    expect(await house.listDebts()).toEqual([30_000]);
    expect(await house.overview()).toMatchObject({ providerDebts: 1 });
    expect(await billing.published("earning.reduced", { jobId: bill.id })).toMatchObject([
      { net: 0, overpaid: 30_000 },
    ]);
    await rejects(
      billing.as(newActor("manager", newId()))("billing.clearProviderDebt", {
        id: bill.id,
        outcome: "repaid",
      }),
      "NOT_FOUND",
    );
    await rejects(bill.clear("repaid", 30_001), "PROVIDER_DEBT_TOO_LOW");
    await house.upload([{ amount: "200.00", day: billing.day() }]);
    await bill.clear("repaid", 20_000);
    expect(await house.listDebts()).toEqual([10_000]);
    await bill.clear("written_off");
    expect(await house.listDebts()).toEqual([]);
    expect(await house.balances()).toEqual({ bank: -10_000, written_off: 10_000 });
  });

  it("leaves neither a debt nor a write-off if its statement is withdrawn", async () => {
    const { house, bill, statement } = await payAndCancel();
    await bill.clear("written_off", 10_000);
    await house.asManager("billing.withdrawStatement", {
      id: statement.id,
      reason: "The wrong file.",
    });
    expect(await bill.get()).toMatchObject({ status: "void" });
    expect([await house.listDebts(), await house.balances()]).toEqual([[], {}]);
  });

  it.each(["paid", "open"])(
    "gets its debt from a migration if 1.9.0 has left it %s",
    async (status) => {
      const { house, bill } = await payAndCancel();
      await jobBills(billing.db).updateOne(
        { _id: bill.id },
        { $set: { status }, $unset: { overpaid: "", price: "" } },
      );
      await noteOverpaidBills(billing.db, { info() {} });
      expect(await bill.get()).toMatchObject({ status: "paid", overpaid: 30_000 });
      expect(await house.listDebts()).toEqual([30_000]);
    },
  );
});

describe("a debit that may pay an open bill", () => {
  const IBAN = "DE02120300000000202051";
  async function openHouseWithBill() {
    const house = await openHouse();
    const account = { holder: "Smith Gates", iban: IBAN };
    await billing.as(house.firm)("billing.putPayoutAccount", account);
    /** Imports rows of amount, name, IBAN and text, and returns the building's debits, the oldest first. */
    async function importDebits(days, ...rows) {
      const lines = rows.map((row) => `${addDays(billing.day(), days)},${row}`);
      await house.upload(["Date,Amount,Name,IBAN,Reference", ...lines].join("\n"));
      const filter = { id: house.id, direction: "out" };
      return (await house.asManager("billing.listTransfers", filter)).items.reverse();
    }
    const check = () =>
      house.asManager("billing.checkPeriod", { id: house.id, until: billing.day() });
    return { ...house, bill: await house.completeJob(), importDebits, check };
  }

  it.each([
    ["its reference and a discount", ({ reference }) => `-294.00,,${IBAN},${reference}`],
    ["its amount and the firm's name", () => "-300.00,SMITH GATES,,Invoice 17"],
  ])("waits if it has %s, and can settle the bill", async (_, toRow) => {
    const { bill, importDebits, asManager, balances } = await openHouseWithBill();
    const [{ id, amount, held }] = await importDebits(30, toRow(bill));
    expect(held).toBe("bill");
    const { bills } = await asManager("billing.suggestForTransfer", { id });
    expect(bills).toMatchObject([{ id: bill.id, amount: -30_000 }]);
    await bill.settle({ transferIds: [id], isPaidInFull: true });
    expect(await balances()).toEqual({ outgoing: -amount, bank: amount });
  });

  it.each(["open", "marked as paid"])(
    "waits if it names a bill that is %s, although a debit without a reference has that bill's amount",
    async (status) => {
      const { bill, completeJob, importDebits } = await openHouseWithBill();
      if (status !== "open") await bill.settle();
      await completeJob();
      const debits = await importDebits(
        0,
        `-300.00,Smith Gates,${IBAN},Invoice 18`,
        `-294.00,Smith Gates,${IBAN},${bill.reference}`,
      );
      expect(debits[1]).toMatchObject({ amount: -29_400, status: "open" });
    },
  );

  it("raises no question if bills are paid with their references", async () => {
    const { bill, completeJob, importDebits } = await openHouseWithBill();
    const unpaid = await completeJob(12_000);
    const debits = await importDebits(
      0,
      "-300.00,City Water,,Water",
      `-300.00,Smith Gates,${IBAN},${bill.reference}`,
    );
    expect(debits).toMatchObject([{ status: "outgoing" }, { status: "outgoing" }]);
    expect((await bill.get()).payments).toMatchObject([{ debit: { id: debits[1].id } }]);
    expect((await importDebits(20, "-120.00,City Gas,,Gas"))[2].status).toBe("outgoing");
    expect((await unpaid.get()).status).toBe("open");
  });

  it("is not asked about again once it is booked as an expense", async () => {
    const { importDebits, asManager, check } = await openHouseWithBill();
    const [{ id }] = await importDebits(0, "-300.00,City Water,,Water");
    expect((await check()).unconfirmed).toMatchObject([{ isOpenBill: true }]);
    await asManager("billing.ignoreTransfer", { id });
    expect((await check()).unconfirmed).toEqual([]);
  });

  it("is named by the check before a close if it was an expense before the bill came", async () => {
    const { bill, completeJob, importDebits, asManager, check } =
      await openHouseWithBill();
    await bill.settle();
    const [, { id }] = await importDebits(
      0,
      `-300.00,,,${bill.reference}`,
      `-98.00,Smith Gates,${IBAN},Invoice 18`,
    );
    const later = await completeJob(10_000);
    expect(await check()).toMatchObject({
      warnings: ["bank_unproven", "booked_twice"],
      unconfirmed: [{ record: { id: later.id }, transfers: [{ id }] }],
    });
    await asManager("billing.keepTransfer", { id });
    expect((await check()).warnings).toEqual(["bank_unproven"]);
  });

  it("is asked about once in buildings that share the account", async () => {
    const [elm, oak] = [await openHouseWithBill(), await openHouseWithBill()];
    await oak.asManager("billing.updateBillingSettings", { id: oak.id, iban: elm.iban });
    const { reference } = await elm.completeJob(5_000);
    const rows = [`-50.00,,${IBAN},${reference}`, `-294.00,,${IBAN},Invoice 17`];
    const [, { id }] = await elm.importDebits(0, ...rows);
    expect(await oak.importDebits(0, ...rows)).toMatchObject([
      { status: "outgoing" },
      { status: "open" },
    ]);
    await elm.bill.settle({ transferIds: [id], isPaidInFull: true });
    expect((await oak.importDebits(0, ...rows))[1].status).toBe("outgoing");
  });

  describe("in buildings that share the account", () => {
    async function openHouses() {
      const [elm, oak] = [await openHouseWithBill(), await openHouseWithBill()];
      await oak.asManager("billing.updateBillingSettings", {
        id: oak.id,
        iban: elm.iban,
      });
      return [elm, oak];
    }

    it("is not asked about after the answer, and is named again if that is undone", async () => {
      const [elm, oak] = await openHouses();
      const row = `-294.00,,${IBAN},Invoice 17`;
      const [{ id }] = await elm.importDebits(0, row);
      await elm.bill.settle({ transferIds: [id], isPaidInFull: true });
      const [copy] = await oak.importDebits(0, row);
      expect([copy.status, (await oak.check()).unconfirmed]).toEqual(["outgoing", []]);
      await elm.bill.reopen();
      expect((await oak.check()).unconfirmed).toMatchObject([
        { transfers: [{ id: copy.id }] },
      ]);
    });

    it("keeps waiting if the other building has called it an expense, or has used only a part", async () => {
      const [elm, oak] = await openHouses();
      const row = `-600.00,,${IBAN},Invoices 17 and 18`;
      const [[{ id }]] = [await elm.importDebits(0, row), await oak.importDebits(0, row)];
      await elm.asManager("billing.ignoreTransfer", { id });
      await elm.bill.settle({ transferIds: [id] });
      expect(await oak.importDebits(0, row)).toMatchObject([{ status: "open" }]);
    });

    it("settles only one of their equal bills", async () => {
      const [elm, oak] = await openHouses();
      const row = `-120.00,,${IBAN},Invoice 17`;
      for (const house of [elm, oak]) {
        await house.bill.deliver("completed", "cancelled", 6, 30_000);
        await house.importDebits(0, row);
      }
      const bills = [await elm.completeJob(12_000), await oak.completeJob(12_000)];
      expect([await bills[0].get(), await bills[1].get()]).toMatchObject([
        { status: "paid" },
        { status: "open" },
      ]);
    });
  });

  it.each(["open", "marked as paid"])(
    "leaves a bill that is %s to the debit with its reference, if it has only the IBAN",
    async (state) => {
      const { bill, completeJob, importDebits, balances } = await openHouseWithBill();
      const other = await completeJob();
      if (state !== "open") for (const each of [bill, other]) await each.settle();
      await importDebits(
        0,
        `-300.00,,${IBAN},Invoice 18`,
        `-300.00,,${IBAN},${bill.reference}`,
      );
      expect(await balances()).toEqual({ outgoing: 60_000, bank: -60_000 });
    },
  );

  it("settles one bill, even if it has become an expense twice", async () => {
    const { bill, completeJob, importDebits, asManager } = await openHouseWithBill();
    const other = await completeJob();
    const [{ id }] = await importDebits(0, `-300.00,,${IBAN},Invoice 17`);
    await asManager("billing.releaseTransfer", { id });
    await asManager("billing.ignoreTransfer", { id });
    expect([await bill.get(), await other.get()]).toMatchObject([
      { status: "paid" },
      { status: "open" },
    ]);
  });

  it("is named for a bill that came after it was called an expense", async () => {
    const { completeJob, importDebits, asManager, check } = await openHouseWithBill();
    const [{ id }] = await importDebits(0, `-98.00,,${IBAN},Invoice 18`);
    await asManager("billing.ignoreTransfer", { id });
    await billing.clock.advance(1_000);
    const later = await completeJob(10_000);
    expect((await check()).unconfirmed).toMatchObject([
      { record: { id: later.id }, transfers: [{ id }] },
    ]);
  });

  it("needs a confirmation if it is less than the bill by more than a usual discount", async () => {
    const { bill, importDebits } = await openHouseWithBill();
    const [{ id }] = await importDebits(0, "-5.00,The bank,,Fee");
    const payment = { transferIds: [id], isPaidInFull: true };
    await rejects(bill.settle(payment), "BILL_DISCOUNT_UNUSUAL");
    expect((await bill.settle({ ...payment, discount: 29_500 })).status).toBe("paid");
  });
});

describe("marking a bill as paid", () => {
  it("needs a chosen debit, which covers several bills up to its amount", async () => {
    const house = await openHouse();
    const bills = [
      await house.completeJob(),
      await house.completeJob(),
      await house.completeJob(),
    ];
    const [first, second, third] = bills;
    const statement = await house.debit("700.00", "Invoices 17 and 18");
    await rejects(first.settle(), "BILL_NOT_DEBITED");
    await rejects(first.settle({ paidOn: billing.day() }), "BILL_NOT_DEBITED");
    await rejects(first.settle({ transferIds: [newId()] }), "BILL_NOT_DEBITED");
    const transferIds = (await first.listDebits()).map(({ id }) => id);
    const results = await Promise.allSettled(
      bills.map((bill) => bill.settle({ transferIds })),
    );
    expect(results.map(({ reason }) => reason?.code).sort()).toEqual([
      "BILL_NOT_DEBITED",
      undefined,
      undefined,
    ]);
    expect(await third.listDebits()).toMatchObject([{ unused: 10_000 }]);
    expect(await house.balances()).toEqual({
      outgoing: 100_000,
      payable: -30_000,
      bank: -70_000,
    });
    await house.asManager("billing.withdrawStatement", {
      id: statement.id,
      reason: "The wrong file.",
    });
    for (const bill of [first, second, third])
      expect((await bill.get()).status).toBe("open");
    expect(await house.balances()).toEqual({ outgoing: 90_000, payable: -90_000 });
  });

  it("can't use a debit that has settled another bill automatically", async () => {
    const house = await openHouse();
    const [first, second] = [await house.completeJob(), await house.completeJob()];
    await house.debit("300.00", first.reference);
    const [{ id, unused }] = await second.listDebits();
    expect(unused).toBe(0);
    await rejects(second.settle({ transferIds: [id] }), "BILL_NOT_DEBITED");
  });

  it("accepts a smaller debit if the manager says that nothing more is owed", async () => {
    const house = await openHouse();
    const [bill, other] = [await house.completeJob(), await house.completeJob()];
    await house.debit("294.00", "Invoice 17, less 2 %");
    const transferIds = (await bill.listDebits()).map(({ id }) => id);
    await rejects(bill.settle({ transferIds }), "BILL_NOT_DEBITED");
    await bill.settle({ transferIds, isPaidInFull: true });
    await rejects(other.settle({ transferIds, isPaidInFull: true }), "BILL_NOT_DEBITED");
    expect(await house.balances()).toEqual({
      outgoing: 59_400,
      payable: -30_000,
      bank: -29_400,
    });
  });

  it.each([
    [300, 0],
    [6_000, 5_400],
    [30_000, 29_400],
  ])(
    "with a discount of 600 makes a later reduction of %i a debt of %i",
    async (reduction, overpaid) => {
      const house = await openHouse();
      const bill = await house.completeJob();
      await house.debit("294.00", "Invoice 17, less 2 %");
      const transferIds = (await bill.listDebits()).map(({ id }) => id);
      await bill.settle({ transferIds, isPaidInFull: true });
      await bill.dispute();
      const cost = 30_000 - reduction;
      for (const _ of [1, 2])
        await bill.deliver("disputed", cost ? "completed" : "cancelled", 7, reduction);
      expect(await bill.get()).toMatchObject({ overpaid });
      const { payable = 0, outgoing = 0 } = await house.balances();
      expect([payable, outgoing]).toEqual([overpaid, 29_400 - overpaid]);
      await bill.reopen();
      expect(await house.balances()).toMatchObject({ outgoing: 29_400 + cost });
    },
  );

  it.each([
    ["its reference", undefined],
    ["only the firm's IBAN", "Invoice 17"],
    ["the firm's IBAN and no bill's reference", "Job 2027 0104"],
  ])(
    "is confirmed by a debit with %s, and not by the debit for the firm's other bill",
    async (_, text) => {
      const house = await openHouse();
      const [recorded, other] = [await house.completeJob(), await house.completeJob()];
      const iban = "DE02120300000000202051";
      await billing.as(house.firm)("billing.putPayoutAccount", { holder: "Smith", iban });
      await recorded.settle({ paidOn: billing.day() });
      const debits = [
        `${iban},${other.reference}`,
        text ? `${iban},${text}` : `,${recorded.reference}`,
      ].map((cells) => `${billing.day()},-300.00,${cells}`);
      await house.upload(["Date,Amount,IBAN,Reference", ...debits].join("\n"));
      expect(await other.get()).toMatchObject({ status: "paid" });
      expect(await house.balances()).toEqual({ outgoing: 60_000, bank: -60_000 });
    },
  );

  describe("without a statement, when a debit has another amount", () => {
    const IBAN = "DE02120300000000202051";
    async function recordPayments(count) {
      const house = await openHouse();
      const account = { holder: "Smith", iban: IBAN };
      await billing.as(house.firm)("billing.putPayoutAccount", account);
      const bills = [];
      while (bills.length < count) bills.push(await house.completeJob());
      for (const bill of bills) await bill.settle({ paidOn: billing.day() });
      async function importDebit(amount, iban, text, day = billing.day()) {
        await house.upload(
          `Date,Amount,IBAN,Reference\n${day},${amount},${iban},${text}`,
        );
        const filter = { id: house.id, direction: "out" };
        return (await house.asManager("billing.listTransfers", filter)).items[0];
      }
      return { ...house, bills, importDebit };
    }

    it.each([
      ["the bill's reference", "", undefined],
      ["the firm's IBAN", IBAN, "Invoice 17 less 2 %"],
    ])("asks about a debit with %s, and counts the cost once", async (_, iban, text) => {
      const { bills, importDebit, asManager, balances } = await recordPayments(1);
      const [bill] = bills;
      const debit = await importDebit("-294.00", iban, text ?? bill.reference);
      expect(debit).toMatchObject({ status: "open", held: "recorded" });
      const request = { id: debit.id, recordedIds: [bill.id] };
      await rejects(asManager("billing.confirmTransfer", request), "TRANSFER_AMOUNT");
      await asManager("billing.confirmTransfer", { ...request, difference: 600 });
      expect(await balances()).toEqual({ outgoing: 29_400, bank: -29_400 });
      expect((await bill.get()).payments).toMatchObject([
        { amount: 29_400, debit: { id: debit.id } },
      ]);
    });

    it("lets one debit confirm two bills", async () => {
      const { bills, importDebit, asManager, balances } = await recordPayments(2);
      const debit = await importDebit("-600.00", IBAN, "Invoices 17 and 18");
      expect(debit).toMatchObject({ status: "open", held: "recorded" });
      const recordedIds = bills.map(({ id }) => id);
      await asManager("billing.confirmTransfer", { id: debit.id, recordedIds });
      expect(await balances()).toEqual({ outgoing: 60_000, bank: -60_000 });
    });

    it.each([
      ["outgoing", "goes to somebody else", "DE89370400440532013000", "Salt"],
      ["open", "goes to the firm", IBAN, "Salt"],
      ["open", "has only the firm's name", "", "Smith invoice 17"],
    ])("makes it %s if it %s, 16 days later", async (status, _, iban, text) => {
      const { importDebit } = await recordPayments(1);
      const day = addDays(billing.day(), 16);
      expect(await importDebit("-294.00", iban, text, day)).toMatchObject({ status });
    });

    it("is confirmed at any distance only by the bill's reference with its amount", async () => {
      const { bills, importDebit } = await recordPayments(2);
      const day = addDays(billing.day(), 40);
      expect(await importDebit("-300.00", "", bills[0].reference, day)).toMatchObject({
        confirms: [bills[0].id],
      });
      expect(await importDebit("-300.00", IBAN, "Invoice 18", day)).toMatchObject({
        held: "recorded",
      });
    });

    it("settles the firm's other bill if it has that bill's reference", async () => {
      const { importDebit, completeJob } = await recordPayments(1);
      const other = await completeJob(12_000);
      await importDebit("-120.00", IBAN, other.reference);
      expect(await other.get()).toMatchObject({ status: "paid" });
    });
  });

  it("counts the cost once in a building without statements, also if a statement follows", async () => {
    const house = await openHouse();
    const bill = await house.completeJob();
    await rejects(bill.settle({ paidOn: "2020-01-01" }), "BILL_PAYMENT_DAY");
    await rejects(bill.settle({ isPaidInFull: true }), "BILL_NOT_DEBITED");
    await bill.settle();
    await bill.reopen();
    expect(await house.balances()).toEqual({ outgoing: 30_000, payable: -30_000 });
    await bill.settle({ paidOn: billing.day() });
    expect(await house.balances()).toEqual({ outgoing: 30_000, bank: -30_000 });
    await house.debit("300.00", "Invoice 17");
    const [{ id }] = (
      await house.asManager("billing.listTransfers", {
        id: house.id,
        direction: "out",
        status: "open",
      })
    ).items;
    await house.asManager("billing.confirmTransfer", { id, recordedIds: [bill.id] });
    expect(await house.balances()).toEqual({ outgoing: 30_000, bank: -30_000 });
    await rejects(bill.reopen(), "BILL_CONFIRMED");
  });

  it("is part of the opening balance if it is dated before the bank account's first day", async () => {
    const { id, asManager, completeJob, balances } = await openHouse();
    const bill = await completeJob();
    const paidOn = billing.day();
    await billing.clock.advance(DAY_MS);
    const opening = { id, firstDay: billing.day(), openingBalance: 50_000 };
    await asManager("billing.putBankAccount", opening);
    await bill.settle({ paidOn });
    expect(await balances()).toMatchObject({ bank: 50_000, opening: -80_000 });
    await bill.reopen();
    expect(await balances()).toMatchObject({ bank: 50_000, opening: -50_000 });
  });
});
