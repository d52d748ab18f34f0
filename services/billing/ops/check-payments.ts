/**
 * Follows each successful payment for a booking or job until its use is final. It compares what the two services have
 * stored, and relies on no event, so it finds kept money whatever the cause. It moves no money: an operator decides.
 * A payment of an invoice needs no check, because one transaction records and applies it.
 */
import type { AnyBulkWriteOperation } from "mongodb";
import { type JobKind, type JobTools, untilDone } from "#backbone";
import { inPages } from "#backbone/basics";
import { isTransient } from "#backbone/support";
import { sumText } from "#shared/money";
import { MAX_PAYMENT_USES, type PaymentUse } from "#shared/payment-use";
import { loadUses, type OWNERS, sumMissing } from "../bookings-and-jobs/refund-due.ts";
import type { PaymentDoc, RefundDoc } from "../card-payments/model.ts";
import { payments, refunds } from "../card-payments/repository.ts";
import type { EarningDoc } from "../payouts/model.ts";
import { earnings } from "../payouts/repository.ts";

type SubjectType = keyof typeof OWNERS;

/** Whether a job has ended and left money for its provider, which billing does not pay out because it has missed the end. Pure. */
export const lacksEarning = (
  { amount, refundedAmount }: PaymentDoc,
  { hasJobEnded = false }: PaymentUse,
  earning: EarningDoc | null | undefined,
): boolean =>
  hasJobEnded &&
  refundedAmount < amount &&
  (!earning || earning.status === "held" || earning.status === "stopped");

/** A failed refund has its own list and alert. Pure. @returns undefined if the payment is in order */
function findFault(
  payment: PaymentDoc,
  use: PaymentUse,
  made: readonly RefundDoc[],
  earning: EarningDoc | undefined,
): string | undefined {
  const { subject, currency, dispute, promised } = payment;
  const what = subject.type === "quote" ? "job" : "booking";
  const awaitsDispute = dispute === "opened" ? (promised?.amount ?? 0) : 0;
  const amount = sumMissing(payment, use, made) - awaitsDispute;
  if (use.bought === "pending")
    return `Paid, but the ${what} still waits for payment.succeeded. Look for a pause or a dead letter.`;
  if (amount > 0)
    return `The ${what} ${use.bought === "no" ? "did not come about" : "was cancelled"}, and ${sumText("en", { amount, currency })} has not been refunded.`;
  if (lacksEarning(payment, use, earning))
    return "The job has ended, but its provider will not be paid until billing has handled job.status_changed. Look for a pause or a dead letter.";
  return made.some(({ status, ref }) => status === "pending" && ref === null)
    ? "Its refund has not reached the provider. Look at the job send-refund."
    : undefined;
}

/** Pure. @param made its refunds */
function toUpdates(
  payment: PaymentDoc,
  use: PaymentUse,
  made: readonly RefundDoc[],
  earning: EarningDoc | undefined,
  now: Date,
): AnyBulkWriteOperation<PaymentDoc>[] {
  const { _id, unhonoured } = payment;
  const reason = findFault(payment, use, made, earning);
  const isDone =
    use.isFinal &&
    !reason &&
    made.every(({ status }) => status === "succeeded") &&
    sumMissing(payment, use, made) === 0;
  if (!isDone && reason === unhonoured?.reason) return [];
  const update = reason
    ? { $set: { unhonoured: { since: unhonoured?.since ?? now, reason } } }
    : {
        $unset: { unhonoured: "" as const },
        ...(isDone && { $set: { isAccountedFor: true as const } }),
      };
  return [{ updateOne: { filter: { _id, isAccountedFor: { $exists: false } }, update } }];
}

async function checkPage(
  { store, call, deps }: JobTools<"billing">,
  type: SubjectType,
  page: readonly PaymentDoc[],
): Promise<void> {
  const uses = new Map(
    (await loadUses(call, type, page)).map((use) => [use.paymentId, use]),
  );
  const made = await refunds(store.db)
    .find({ paymentId: { $in: [...uses.keys()] } })
    .toArray();
  const jobIds = [...uses.values()].flatMap(({ jobId }) => jobId ?? []);
  const earned = await earnings(store.db)
    .find({ _id: { $in: jobIds } })
    .toArray();
  const updates = page.flatMap((payment) => {
    const use = uses.get(payment._id);
    const own = made.filter(({ paymentId }) => paymentId === payment._id);
    const earning = earned.find(({ _id }) => _id === use?.jobId);
    return use ? toUpdates(payment, use, own, earning, deps.clock()) : [];
  });
  if (updates.length > 0)
    await store.inTransaction((tx) => payments(tx).bulkWrite(updates));
}

async function checkAll(tools: JobTools<"billing">, type: SubjectType): Promise<void> {
  const open = payments(tools.store.db)
    .find({
      status: "succeeded",
      "subject.type": type,
      isAccountedFor: { $exists: false },
    })
    .sort({ _id: -1 });
  try {
    for await (const page of inPages(open, MAX_PAYMENT_USES))
      await checkPage(tools, type, page);
  } catch (error) {
    // Health reports a service that is down, and its new payments are listed until they have been checked.
    if (!isTransient(error)) throw error;
  }
}

export const checkPayments: JobKind<"billing"> = {
  kind: "check-payments",
  repeat: { cron: "* * * * *" },
  whilePaused:
    "Every new payment for a booking or job is listed as stuck, and a missing refund is not noticed.",
  async run(_job, tools) {
    for (const type of ["booking", "quote"] as const) await checkAll(tools, type);
    return async () => {};
  },
  ...untilDone,
};
