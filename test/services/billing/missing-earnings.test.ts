/** Tests marketplace jobs whose end billing has missed: how they are listed, and what a payout by hand books. Also tests the exceptions that a payout's preview shows. */
import { expect, it } from "@jest/globals";
import { DAY_MS, MINUTE_MS, newId } from "#backbone/basics";
import { buildCardEntry } from "../../../services/billing/books/ledger/card-entries.ts";
import {
  credit,
  debit,
  postEntries,
} from "../../../services/billing/books/ledger/postings.ts";
import { newPayment } from "../../../services/billing/documents/card-payments/model.ts";
import { payments } from "../../../services/billing/documents/card-payments/repository.ts";
import { inTransaction } from "../../../services/billing/migrations/migration-transaction.ts";
import { noteOverpaidEarnings } from "../../../services/billing/migrations/note-overpaid-earnings.ts";
import { earnings } from "../../../services/billing/sources/payouts/repository.ts";
import { newActor } from "../../support/services/actors.ts";
import { setUpBilling } from "../../support/services/billing.ts";

/** The marketplace's response for each payment id. */
const uses = new Map<string, object>();
const time = new Date().toISOString();
const receipt = {
  from: time,
  to: time,
  lines: [{ text: "Windows", amount: 9_000, taxRate: 0 }],
  seller: {
    providerId: newId(),
    userId: null,
    name: "Bright Panes",
    address: "2 Oak Street",
    country: "DE",
    taxId: null,
  },
  isCancelled: false,
  isForHouse: false,
};
const billing = await setUpBilling({
  answers: {
    "marketplace.listPaymentUses": ({ payments: asked }) => ({
      uses: asked.map(({ paymentId }) => ({ paymentId, ...uses.get(paymentId) })),
    }),
    "marketplace.receipt": receipt,
  },
});
const asOperator = billing.as(newActor("admin"));

/** Stores the payment for a job of €90 with a commission of €9. The job has ended, and billing has no event of it. */
async function storeEndedJob(use = {}, paymentFields = {}) {
  const house = await billing.openHouse();
  const [id, jobId, quoteId, customerId] = [newId(), newId(), newId(), newId()];
  const price = { buildingId: house.id, amount: 9_000, currency: "EUR" };
  const job = {
    title: "Windows",
    providerId: newId(),
    providerUserId: newId(),
    commission: 900,
    version: 5,
  };
  const subject = { type: "quote", id: quoteId };
  const charge = { ...price, subject, payerId: customerId, expiresAt: null };
  uses.set(id, { bought: "yes", jobId, job, hasJobEnded: true, isFinal: true, ...use });
  const payment = {
    ...newPayment(id, charge, null, billing.clock()),
    status: "succeeded",
    ...paymentFields,
  };
  const lines = [
    debit("provider_clearing:sandbox", 9_000),
    credit(`receivable:${customerId}`, 9_000),
  ];
  const entry = buildCardEntry(
    payment,
    `payment.succeeded/${id}`,
    lines,
    billing.clock(),
  );
  await inTransaction(billing.db, (tx) => postEntries(tx, [entry]));
  await payments(billing.db).insertOne(payment);
  return {
    id,
    house,
    providerUserId: job.providerUserId,
    balances: house.balances,
    deliver: (from, to, version, refundAmount = null) =>
      billing.deliver("job.status_changed", {
        ...job,
        ...price,
        jobId,
        quoteId,
        customerId,
        paymentId: id,
        ticketId: null,
        startsAt: time,
        endsAt: time,
        reason: null,
        actorId: customerId,
        from,
        to,
        version,
        refundAmount,
      }),
    keep: () =>
      asOperator("billing.resolvePayment", { id, outcome: "kept", reason: "By bank." }),
    findEarning: () => earnings(billing.db).findOne({ _id: jobId }),
    async findStuckReason() {
      for (const minutes of [1, 3]) await billing.clock.advance(minutes * MINUTE_MS);
      const { items } = await asOperator("billing.listStuckPayments", {});
      return items.find(({ payment }) => payment.id === id)?.reason;
    },
    async listDue() {
      await billing.clock.advance(3 * DAY_MS);
      const { items } = await house.asManager("billing.previewPayoutRun", {
        id: house.id,
      });
      return items.map(({ net }) => net);
    },
  };
}

const PAID_BY_HAND = { provider_clearing: 9_000, commission: -900, outgoing: -8_100 };

it.each([
  ["an earlier event", true],
  ["no event", false],
])(
  "a payout by hand is booked and invoiced, and is not due after a replay or a dispute, if billing has %s of the job",
  async (_, hasEvent) => {
    const job = await storeEndedJob();
    if (hasEvent) await job.deliver("booked", "delivered", 4);
    expect(await job.findStuckReason()).toContain("paid the provider €81.00 by hand");
    await job.keep();
    expect(await job.balances()).toEqual(PAID_BY_HAND);
    expect(
      await billing.db.collection("invoices").findOne({ source: `payment/${job.id}` }),
    ).toMatchObject({ total: 9_000, status: "paid" });
    await job.deliver("delivered", "completed", 5);
    await job.deliver("completed", "disputed", 6);
    await job.deliver("disputed", "completed", 7);
    expect(await job.findStuckReason()).toBeUndefined();
    expect(await job.listDue()).toEqual([]);
    expect(await job.balances()).toEqual(PAID_BY_HAND);
  },
);

it("a replayed event makes the earning due if nobody has paid the provider by hand", async () => {
  const job = await storeEndedJob();
  expect(await job.findStuckReason()).toBeDefined();
  await job.deliver("delivered", "completed", 5);
  await expect(job.keep()).rejects.toMatchObject({ code: "NO_REFUND_DUE" });
  expect(await job.listDue()).toEqual([8_100]);
});

it("a job that is cancelled after a payout by hand is refunded, and the provider owes their part", async () => {
  const job = await storeEndedJob({ isFinal: false });
  await job.keep();
  await job.deliver("disputed", "cancelled", 7, 4_500);
  expect(await job.balances()).toMatchObject({ payable: 4_050, refunds_pending: -4_500 });
});

it("both previews and the earnings show what a provider owes after refunds, also for an earlier release's refund", async () => {
  const job = await storeEndedJob();
  const previewRefund = () => asOperator("billing.previewRefund", { id: job.id });
  const refund = (amount) =>
    asOperator("billing.createRefund", { id: job.id, amount, reason: "goodwill" });
  async function expectDebt(overpaid) {
    const asProvider = billing.as({
      ...newActor("provider", job.house.id),
      userId: job.providerUserId,
    });
    expect(await previewRefund()).toMatchObject({ overpaid });
    expect(
      await asOperator("billing.previewPayoutRun", { id: job.house.id }),
    ).toMatchObject({ debts: [{ overpaid }] });
    expect((await asProvider("billing.listEarnings", {})).items).toMatchObject([
      { overpaid },
    ]);
  }
  await refund(1_000);
  expect(await previewRefund()).toEqual({ promised: 0, underWay: 1_000 });
  await job.keep();
  expect(await previewRefund()).toEqual({ promised: 0, underWay: 1_000, paidOut: 7_200 });
  await refund(2_000);
  await expectDebt(1_800);
  await refund(6_000);
  await expectDebt(7_200);
  await earnings(billing.db).updateOne(
    { paymentId: job.id },
    { $unset: { overpaid: "" } },
  );
  await noteOverpaidEarnings(billing.db, { info() {} });
  await expectDebt(7_200);
});

it("a payout run is rejected if its jobs or amounts differ from the previewed ones", async () => {
  const {
    id: paymentId,
    house,
    providerUserId,
    deliver,
    listDue,
  } = await storeEndedJob();
  const { id, asManager } = house;
  await billing.as({ ...newActor("provider", id), userId: providerUserId })(
    "billing.putPayoutAccount",
    {
      holder: "Bright Panes",
      iban: "DE02120300000000202051",
    },
  );
  await deliver("delivered", "completed", 5);
  await listDue();
  const [job] = (await asManager("billing.previewPayoutRun", { id })).items;
  const payOut = (previewed) => asManager("billing.createPayoutRun", { id, previewed });
  await asOperator("billing.createRefund", {
    id: paymentId,
    amount: 1_000,
    reason: "goodwill",
  });
  const current = { id: job.id, net: 7_200 };
  for (const previewed of [
    [],
    [{ id: job.id, net: job.net }],
    [current, { id: newId(), net: 1 }],
  ])
    await expect(payOut(previewed)).rejects.toMatchObject({ code: "PAYOUT_CHANGED" });
  expect(await payOut([current])).toMatchObject({ amount: 7_200 });
});

it.each([
  ["DE89370400440532013000", "DE02120300000000202051", {}],
  ["DE89370400440532013000", "GB33BUKB20201555555555", { isByHand: true }],
  ["CH9300762011623852957", "DE02120300000000202051", { lacksAddress: true }],
])(
  "a payout from %s to %s has the marks %j in the preview, the event and the CSV",
  async (ownIban, iban, marks) => {
    const { house, providerUserId, deliver, listDue } = await storeEndedJob();
    const { id, asManager } = house;
    await asManager("billing.updateBillingSettings", { id, iban: ownIban });
    await billing.as({ ...newActor("provider", id), userId: providerUserId })(
      "billing.putPayoutAccount",
      { holder: "Bright Panes", iban },
    );
    await deliver("delivered", "completed", 5);
    await listDue();
    const { items, lacksAddress } = await asManager("billing.previewPayoutRun", { id });
    expect({ isByHand: items[0].isByHand, lacksAddress }).toEqual(marks);
    const run = await asManager("billing.createPayoutRun", { id });
    expect(
      (await billing.published("payout.created", { runId: run.id }))[0].isByHand,
    ).toBe(marks.isByHand);
    const [header, row] = (await asManager("billing.getPayoutRunCsv", { id: run.id })).csv
      .trim()
      .split(/\r?\n/);
    expect([header.endsWith("providerId,isByHand"), row.endsWith(",true")]).toEqual(
      Array(2).fill("isByHand" in marks),
    );
  },
);

it.each([
  ["has replayed the event", true],
  ["has not replayed the event", false],
])(
  "books a payout by hand that release 1.7.0 has only noted, if the operator %s",
  async (_, isReplayed) => {
    const flags = { isProviderPaidByHand: true, isAccountedFor: true };
    const job = await storeEndedJob({}, flags);
    if (isReplayed) await job.deliver("delivered", "completed", 5);
    expect(await job.findStuckReason()).toBeUndefined();
    expect(await job.balances()).toEqual(PAID_BY_HAND);
    expect(await job.listDue()).toEqual([]);
  },
);

it("lists the provider's half of a cancelled job after the customer's half was paid another way", async () => {
  const job = await storeEndedJob({ refundAmount: 4_500 });
  expect(await job.findStuckReason()).toContain("€45.00 has not been refunded");
  await job.keep();
  // A repeated request must not mark the provider as paid.
  await job.keep();
  expect(await job.findEarning()).toBeNull();
  expect(await job.findStuckReason()).toContain("paid the provider €40.50 by hand");
  await job.keep();
  expect(await job.findEarning()).toMatchObject({ status: "paid_out", amount: 4_500 });
  expect(await job.findStuckReason()).toBeUndefined();
});

it("lists a payment that release 1.6.0 has closed without an earning, until the event is replayed", async () => {
  const job = await storeEndedJob({}, { isAccountedFor: true });
  expect(await job.findStuckReason()).toContain("its provider will not be paid");
  await job.deliver("delivered", "completed", 5);
  expect(await job.findStuckReason()).toBeUndefined();
});

it.each([
  ["a kept refund of the whole price", { refundAmount: 9_000 }],
  ["a kept payment that bought nothing", { bought: "no", hasJobEnded: false }],
])("does not list a payment that release 1.6.0 has closed after %s", async (_, use) => {
  const job = await storeEndedJob(use, { isAccountedFor: true });
  expect(await job.findStuckReason()).toBeUndefined();
  expect(await payments(billing.db).findOne({ _id: job.id })).toMatchObject({
    isEarningChecked: true,
  });
});
