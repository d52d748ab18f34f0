/**
 * Tests the periodic check that each successful payment has bought something or was refunded. The payments are stored
 * as earlier releases stored them.
 */
import { expect, it } from "@jest/globals";
import { MINUTE_MS, newId, UnavailableError } from "#backbone/basics";
import { newPayment } from "../../../services/billing/documents/card-payments/model.ts";
import {
  payments,
  refunds,
} from "../../../services/billing/documents/card-payments/repository.ts";
import { newActor } from "../../support/services/actors.ts";
import { setUpBilling } from "../../support/services/billing.ts";

/**
 * The booking service's mocked response for each payment id. By default, the payment has bought a booking that is over.
 */
const uses = new Map<string, object>();
const queriedPaymentIds: string[] = [];
const billing = await setUpBilling({
  answers: {
    "booking.listPaymentUses": ({ payments: some }) => ({
      uses: some.map(({ paymentId }) => {
        queriedPaymentIds.push(paymentId);
        return { paymentId, bought: "yes", isFinal: true, ...uses.get(paymentId) };
      }),
    }),
    "marketplace.listPaymentUses": () =>
      Promise.reject(new UnavailableError("marketplace is down.")),
  },
});
const asOperator = billing.as(newActor("admin"));

async function storePayments(use = {}, fields = {}, count = 1) {
  const docs = Array.from({ length: count }, () => {
    const subject = { type: "booking" as const, id: newId() };
    const charge = {
      subject,
      payerId: newId(),
      buildingId: newId(),
      amount: 1_200,
      currency: "EUR",
      expiresAt: null,
    };
    return {
      ...newPayment(newId(), charge, null, billing.clock()),
      status: "succeeded",
      ...fields,
    };
  });
  for (const { _id } of docs) uses.set(_id, use);
  await payments(billing.db).insertMany(docs);
  return docs[0]._id;
}
async function findStuckReason(id) {
  for (const minutes of [1, 3]) await billing.clock.advance(minutes * MINUTE_MS);
  const { items } = await asOperator("billing.listStuckPayments", {});
  return items.find(({ payment }) => payment.id === id)?.reason;
}

it("finds the one payment with a missing refund among 600 correct payments, without refunding it automatically", async () => {
  const id = await storePayments({ bought: "no" });
  await storePayments({}, {}, 600);
  expect(await findStuckReason(id)).toBe(
    "The booking did not come about, and €12.00 has not been refunded.",
  );
  expect((await asOperator("billing.billingState", {})).stuck).toBe(1);
  expect(await refunds(billing.db).countDocuments()).toBe(0);
  queriedPaymentIds.length = 0;
  await billing.clock.advance(MINUTE_MS);
  expect(new Set(queriedPaymentIds)).toEqual(new Set([id]));
});

it.each([
  ["a cancellation without a refund", { refundAmount: 0 }, {}],
  [
    "a refund that a manager has made by hand",
    { bought: "no" },
    { refundedAmount: 1_200 },
  ],
  [
    "a refund that waits for a dispute",
    { refundAmount: 600 },
    { dispute: "opened", promised: { key: "k", amount: 600 } },
  ],
  ["a service that is down", {}, { subject: { type: "quote", id: newId() } }],
  ["an invoice", { bought: "no" }, { subject: { type: "invoice", id: newId() } }],
])("does not list a payment as stuck in the case of %s", async (_, use, fields) => {
  expect(await findStuckReason(await storePayments(use, fields))).toBeUndefined();
});

it("lists a payment as stuck after its booking is cancelled, until the refund has reached the payment provider", async () => {
  const paymentId = await storePayments({ isFinal: false });
  expect(await findStuckReason(paymentId)).toBeUndefined();
  uses.set(paymentId, { refundAmount: 600 });
  expect(await findStuckReason(paymentId)).toBe(
    "The booking was cancelled, and €6.00 has not been refunded.",
  );
  await payments(billing.db).updateOne(
    { _id: paymentId },
    { $set: { refundedAmount: 600 } },
  );
  await refunds(billing.db).insertOne({
    _id: newId(),
    paymentId,
    key: "k",
    status: "pending",
    ref: null,
  });
  expect(await findStuckReason(paymentId)).toContain("has not reached the provider");
  await refunds(billing.db).updateOne({ paymentId }, { $set: { ref: "re_1" } });
  expect(await findStuckReason(paymentId)).toBeUndefined();
});

it.each([
  [600, "goodwill", "manager", "6.00"],
  [900, "goodwill", "manager", "3.00"],
  [200, "cancellation", "manager", "4.00"],
  [200, "goodwill", "provider", "4.00"],
])(
  "after an earlier refund of %i cents (reason: %s, by: %s), €%s of a promised €6 refund is still owed and can be refunded",
  async (amount, reason, by, missing) => {
    const id = await storePayments({ refundAmount: 600 }, { refundedAmount: amount });
    await refunds(billing.db).insertOne({
      _id: newId(),
      paymentId: id,
      key: `${by}/${id}`,
      status: "succeeded",
      amount,
      reason,
    });
    expect(await findStuckReason(id)).toContain(`€${missing} has not`);
    const after = await asOperator("billing.resolvePayment", {
      id,
      outcome: "refunded",
      reason: "Lost.",
    });
    expect(after.refundedAmount).toBe(amount + missing * 100);
  },
);

it("an operator can resolve a stuck payment as paid another way, but can't refund a payment that is not stuck", async () => {
  const resolve = (id, outcome) =>
    asOperator("billing.resolvePayment", { id, outcome, reason: "Paid back in cash." });
  const id = await storePayments({ bought: "no" });
  expect(await findStuckReason(id)).toBeDefined();
  await resolve(id, "kept");
  expect(await findStuckReason(id)).toBeUndefined();
  expect(await billing.published("intervention.made", { paymentId: id })).toMatchObject([
    { outcome: "kept", reason: "Paid back in cash." },
  ]);
  await expect(resolve(await storePayments(), "refunded")).rejects.toMatchObject({
    code: "NO_REFUND_DUE",
  });
});

it("after a saga is resumed, the background job `refund-due` stays queued until the marketplace service responds", async () => {
  const subject = { type: "quote" as const, id: newId() };
  const paymentId = await storePayments({}, { subject });
  const findJob = () => billing.db.collection("jobs").findOne({ kind: "refund-due" });
  const payload = { subject, buildingId: null, reason: "Overdue.", actorId: "operator" };
  await billing.deliver("saga.resumed", payload);
  expect(await findJob()).toMatchObject({ data: { paymentId } });
  billing.answers["marketplace.listPaymentUses"] = {
    uses: [{ paymentId, bought: "yes", isFinal: true }],
  };
  await billing.clock.advance(MINUTE_MS);
  expect(await findJob()).toBeNull();
});

/**
 * Stores a paid booking of €12 whose cancellation promises a refund of €6. The booking service reports the time of the
 * cancellation only if `hasTime` is set.
 */
async function bookForCancelling(hasTime = true) {
  const id = await storePayments({ isFinal: false });
  const { subject, buildingId, payerId } = await payments(billing.db).findOne({
    _id: id,
  });
  const tick = () => billing.clock.advance(1_000);
  const time = billing.clock().toISOString();
  return {
    id,
    async refund(amount, reason) {
      await asOperator("billing.createRefund", { id, amount, reason });
      await tick();
    },
    async cancel() {
      await tick();
      const cancelledAt = billing.clock().toISOString();
      uses.set(id, { refundAmount: 600, ...(hasTime && { cancelledAt }) });
      await tick();
    },
    deliver: () =>
      billing.deliver("booking.cancelled", {
        ...{
          bookingId: subject.id,
          buildingId,
          userId: payerId,
          resourceId: newId(),
          resourceName: "Sauna",
        },
        ...{
          startsAt: time,
          endsAt: time,
          reason: null,
          actorId: payerId,
          refundAmount: 600,
          currency: "EUR",
          version: 3,
        },
      }),
    resolve: (outcome) =>
      asOperator("billing.resolvePayment", { id, outcome, reason: "Lost." }),
    preview: () => asOperator("billing.previewRefund", { id }),
    refunded: async () =>
      (await payments(billing.db).findOne({ _id: id })).refundedAmount,
  };
}

it.each([
  ["before", "error", true, 600],
  ["before", "cancellation", true, 600],
  ["after", "error", true, 400],
  ["after", "cancellation", true, 400],
  ["after", "goodwill", true, 600],
  ["before", "error", false, 400],
  ["before", "goodwill", false, 600],
])(
  "a €2 refund %s a booking's cancellation (reason: %s, cancellation time known: %s) leaves %i cents to refund",
  async (when, reason, hasTime, promised) => {
    const booking = await bookForCancelling(hasTime);
    if (when === "before") await booking.refund(200, reason);
    await booking.cancel();
    if (when === "after") await booking.refund(200, reason);
    expect(await booking.preview()).toEqual({ promised, underWay: 200 });
    expect((await booking.resolve("refunded")).refundedAmount).toBe(200 + promised);
    expect(await booking.preview()).toEqual({ promised: 0, underWay: 200 + promised });
  },
);

it.each([
  ["pending", "600 cancellation", ["600 pending"]],
  ["pending", "200 cancellation", ["600 pending"]],
  ["pending", "800 cancellation", ["200 pending", "600 pending"]],
  ["pending", "400 cancellation, 400 cancellation", ["200 pending", "600 pending"]],
  ["failed", "600 cancellation", ["600 pending"]],
  ["failed", "200 cancellation", ["200 pending", "400 failed"]],
  ["succeeded", "200 cancellation", ["200 pending", "600 succeeded"]],
  ["pending", "200 goodwill", ["200 pending", "600 pending"]],
  ["failed", "200 error false", ["200 pending", "600 failed"]],
  ["failed", "200 cancellation false", ["200 pending", "600 failed"]],
  ["failed", "800 cancellation", ["200 pending", "600 pending"]],
  ["failed", "200 error true", ["200 pending", "400 failed"]],
  ["failed", "all goodwill true", ["600 pending"]],
  ["pending", "all cancellation", ["600 pending", "600 pending"]],
])(
  "if a cancellation's refund of €6 is %s, and a manager refunds %s, the refunds are %j",
  async (status, requests, expected) => {
    const booking = await bookForCancelling();
    const filter = { paymentId: booking.id };
    await booking.cancel();
    await booking.deliver();
    await refunds(billing.db).updateOne(filter, { $set: { status } });
    for (const [amount, reason, resend] of requests
      .split(", ")
      .map((text) => text.split(" ")))
      await asOperator("billing.createRefund", {
        id: booking.id,
        reason,
        ...(amount !== "all" && { amount: Number(amount) }),
        ...(resend && { resend: resend === "true" }),
      });
    const stored = await refunds(billing.db).find(filter).toArray();
    expect(stored.map(({ amount, status }) => `${amount} ${status}`).sort()).toEqual(
      expected,
    );
    expect(await booking.refunded()).toBe(
      stored.reduce((sum, { amount }) => sum + amount, 0),
    );
  },
);

it("a manager's two refunds with the reason `cancellation` add up while the first is pending", async () => {
  const booking = await bookForCancelling();
  await booking.refund(200, "cancellation");
  await booking.refund(200, "cancellation");
  expect(await booking.refunded()).toBe(400);
});

it("a refund that was paid another way is recorded once, and nobody is told that money is on its way", async () => {
  const booking = await bookForCancelling();
  await booking.cancel();
  await booking.resolve("kept");
  await booking.resolve("kept");
  await booking.deliver();
  expect(
    await refunds(billing.db).find({ paymentId: booking.id }).toArray(),
  ).toMatchObject([{ amount: 600, status: "succeeded" }]);
  expect(await billing.published("refund.issued", { paymentId: booking.id })).toEqual([]);
  await expect(booking.refund(1_200, "goodwill")).rejects.toMatchObject({
    code: "REFUND_TOO_HIGH",
  });
});

it.each([
  ["1.8.0", { isAccountedFor: true, isKept: true }],
  ["1.6.0", { isAccountedFor: true }],
])(
  "neither sends nor records a refund after an operator has chosen `kept` in release %s",
  async (_, $set) => {
    const booking = await bookForCancelling();
    await booking.cancel();
    await payments(billing.db).updateOne({ _id: booking.id }, { $set });
    await booking.deliver();
    await expect(booking.resolve("refunded")).rejects.toMatchObject({
      code: "NO_REFUND_DUE",
    });
    await booking.resolve("kept");
    expect(await booking.refunded()).toBe(0);
  },
);

it.each([
  [600, "cancellation", ["600 pending"]],
  [1_200, "goodwill", ["1200 pending"]],
])(
  "if a manager repeats their failed refund of %i cents with the reason %s, the refunds are %j",
  async (amount, reason, expected) => {
    const booking = await bookForCancelling();
    const filter = { paymentId: booking.id };
    await booking.refund(amount, reason);
    await refunds(billing.db).updateOne(filter, { $set: { status: "failed" } });
    await booking.refund(amount, reason);
    const stored = await refunds(billing.db).find(filter).toArray();
    expect(stored.map(({ amount, status }) => `${amount} ${status}`).sort()).toEqual(
      expected,
    );
  },
);

it("refunds a booking cancelled before the upgrade, even if the event arrives after the payment was checked as not stuck", async () => {
  const booking = await bookForCancelling(false);
  await booking.refund(600, "error");
  await refunds(billing.db).updateOne(
    { paymentId: booking.id },
    { $set: { status: "succeeded", createdAt: new Date(0) } },
  );
  await booking.cancel();
  await billing.clock.advance(MINUTE_MS);
  expect(await payments(billing.db).findOne({ _id: booking.id })).toMatchObject({
    isAccountedFor: true,
  });
  await booking.deliver();
  expect(await booking.refunded()).toBe(1_200);
});

it("an operator can resolve a payment that is stuck because the marketplace job's completion event was lost", async () => {
  billing.answers["marketplace.listPaymentUses"] = ({ payments: asked }) => ({
    uses: asked.map(({ paymentId }) => ({
      paymentId,
      bought: "yes",
      jobId: newId(),
      hasJobEnded: true,
      isFinal: true,
    })),
  });
  const id = await storePayments({}, { subject: { type: "quote", id: newId() } });
  expect(await findStuckReason(id)).toContain("its provider will not be paid");
  await asOperator("billing.resolvePayment", {
    id,
    outcome: "kept",
    reason: "Paid by bank.",
  });
  expect(await findStuckReason(id)).toBeUndefined();
});

it("a refund is still due if a job is cancelled after an operator has settled its missing earning", async () => {
  const use = { bought: "yes", jobId: newId(), hasJobEnded: true, isFinal: false };
  billing.answers["marketplace.listPaymentUses"] = ({ payments: asked }) => ({
    uses: asked.map(({ paymentId }) => ({ paymentId, ...use })),
  });
  const id = await storePayments({}, { subject: { type: "quote", id: newId() } });
  const resolve = (outcome) =>
    asOperator("billing.resolvePayment", { id, outcome, reason: "By hand." });
  await resolve("kept");
  expect(await findStuckReason(id)).toBeUndefined();
  Object.assign(use, { refundAmount: 1_200, isFinal: true });
  expect(await findStuckReason(id)).toBe(
    "The job was cancelled, and €12.00 has not been refunded.",
  );
  expect(await resolve("refunded")).toMatchObject({ refundedAmount: 1_200 });
});

// Only a key that begins with `booking/` gives `refund.issued` the field `isPromised`, which prevents a second e-mail.
it.each([
  ["a rejected booking", {}, "booking/"],
  ["a late payment", { isLate: true }, "refused/"],
])(
  "refunds %s in full and only once, with the same key as release 1.6.0",
  async (_, fields, prefix) => {
    const paymentId = await storePayments();
    const { subject, buildingId, payerId } = await payments(billing.db).findOne({
      _id: paymentId,
    });
    const payload = {
      bookingId: subject.id,
      buildingId,
      userId: payerId,
      resourceId: newId(),
      resourceName: "Sauna",
      paymentId,
      amount: 1_200,
      currency: "EUR",
      reason: "It is being repaired.",
      version: 3,
      ...fields,
    };
    await billing.deliver("booking.refund_due", payload);
    await billing.deliver("booking.refund_due", payload);
    expect(await refunds(billing.db).find({ paymentId }).toArray()).toMatchObject([
      { amount: 1_200, key: expect.stringMatching(`^${prefix}.*${paymentId}$`) },
    ]);
  },
);
