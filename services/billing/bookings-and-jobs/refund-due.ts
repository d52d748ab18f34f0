/** Refunds what a payment's booking or job says is due, without relying on the event that should have asked for it. */
import { type Call, type JobKind, type Tx, untilDone } from "#backbone";
import type { PaymentUse } from "#shared/payment-use";
import { causeOf } from "../card-payments/look.ts";
import type { PaymentDoc, Subject } from "../card-payments/model.ts";
import { payments } from "../card-payments/repository.ts";
import { refundAsPromised } from "../card-settlement/refund.ts";

const KIND = "refund-due";

export const OWNERS = { booking: "booking", quote: "marketplace" } as const;

/** Asks the service that owns the subjects. */
export async function loadUses(
  call: Call,
  type: keyof typeof OWNERS,
  paid: readonly PaymentDoc[],
  release = false,
): Promise<PaymentUse[]> {
  const payments = paid.map(({ _id, subject }) => ({
    paymentId: _id,
    subjectId: subject.id,
  }));
  return (await call(`${OWNERS[type]}.listPaymentUses`, { payments, release })).uses;
}

/** If the payment has bought nothing, it never will after this call. @returns undefined unless it was paid for a booking or job */
export async function releasePayment(
  call: Call,
  payment: PaymentDoc,
): Promise<PaymentUse | undefined> {
  const { status, subject } = payment;
  if (status !== "succeeded" || subject.type === "invoice") return undefined;
  return (await loadUses(call, subject.type, [payment], true))[0];
}

/** All that the payer should get back, in minor units. Pure. */
export const sumDue = (
  { amount }: PaymentDoc,
  { bought, refundAmount = 0 }: PaymentUse,
): number => (bought === "no" ? amount : refundAmount);

/** Uses the key of the event's own refund, so that a replay of that event refunds nothing more. */
export async function refundDue(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  use: PaymentUse,
): Promise<void> {
  const { _id, subject, refundedAmount } = payment;
  const due = sumDue(payment, use);
  if (due <= refundedAmount) return;
  const promise = use.jobId ? `job/${use.jobId}` : `booking/${subject.id}/${_id}`;
  await refundAsPromised(
    tx,
    payment,
    use.bought === "no" ? `refused/${_id}` : promise,
    due,
  );
  await payments(tx).updateOne({ _id }, { $unset: { unhonoured: "" } });
}

export async function scheduleRefundsDue(
  tx: Tx<"billing">,
  { type, id }: Subject,
): Promise<void> {
  if (type === "invoice") return;
  const paid = await payments(tx)
    .find({ "subject.id": id, status: "succeeded" })
    .toArray();
  for (const payment of paid.filter(
    ({ amount, refundedAmount }) => refundedAmount < amount,
  )) {
    const { _id: paymentId } = payment;
    await tx.reschedule({
      kind: KIND,
      key: paymentId,
      data: { paymentId },
      cause: causeOf(payment),
    });
  }
}

export const refundDueJob: JobKind<"billing", { paymentId: string }> = {
  kind: KIND,
  whilePaused:
    "Payments whose booking or job ended before it was confirmed are not refunded.",
  async run({ data: { paymentId: _id } }, { store, call }) {
    const before = await payments(store.db).findOne({ _id });
    const use = before && (await releasePayment(call, before));
    return async (tx) => {
      const payment = await payments(tx).findOne({ _id });
      if (use && payment && !payment.isAccountedFor) await refundDue(tx, payment, use);
    };
  },
  ...untilDone,
};
