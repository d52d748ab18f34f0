import { checkVersion } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { isExpired, isOver, nextLook } from "../decisions.ts";
import {
  AlreadyPaidError,
  NotPayerError,
  PaymentEndedError,
  PaymentExpiredError,
  PaymentUnderWayError,
} from "../errors.ts";
import { lookAt } from "../look.ts";
import { type PaymentDoc, viewPayment } from "../model.ts";
import type { PaymentProvider, Seen } from "../provider.ts";
import { findPayment, PAYMENTS } from "../repository.ts";
import { savePayment } from "../settle.ts";

/**
 * Concurrent calls create one payment at the provider, because they share an idempotency key. A crash between the
 * provider's response and our commit charges nobody, since the payer needs our response to pay.
 */
export const confirmPayment = implement(
  "billing.confirmPayment",
  async ({ params, actor, store, now, deps, ifMatch }) => {
    const payment = await findPayment(store.db, params.id, actor);
    if (payment.payerId !== actor.userId) throw new NotPayerError();
    checkVersion(payment, ifMatch);
    checkPayable(payment, now);
    const provider = payment.provider
      ? deps.providerOf(payment.provider.name)
      : deps.provider();
    const seen = await begin(provider, payment);
    // The provider's status is ahead of ours; we have yet to process its webhook.
    if (seen.status === "succeeded") throw new AlreadyPaidError();
    if (seen.status === "processing") throw new PaymentUnderWayError();
    if (seen.status === "cancelled") throw new PaymentEndedError("cancelled");
    return store.inTransaction(async (tx) => {
      const before =
        (await tx.collection<PaymentDoc>(PAYMENTS).findOne({ _id: payment._id })) ??
        payment;
      checkPayable(before, now);
      const after = before.provider ? before : begun(before, provider, seen, tx.now);
      if (after !== before) {
        await savePayment(tx, after);
        await tx.reschedule(lookAt(after, nextLook(after, 0, tx.now), 1));
      }
      return {
        ...viewPayment(after),
        payUrl: seen.payUrl,
        clientSecret: seen.clientSecret,
      };
    });
  },
);

function begin(
  provider: PaymentProvider,
  { _id, provider: begunAt, amount, currency, subject }: PaymentDoc,
) {
  if (begunAt) return provider.read(begunAt.ref);
  return provider.start({
    key: `payment/${_id}`,
    paymentId: _id,
    amount,
    currency,
    subject,
  });
}

const begun = (
  payment: PaymentDoc,
  { name }: PaymentProvider,
  { ref }: Seen,
  now: Date,
): PaymentDoc => ({
  ...payment,
  provider: { name, ref },
  status: "requires_action",
  version: payment.version + 1,
  updatedAt: now,
});

/** @throws AlreadyPaidError, PaymentEndedError, PaymentUnderWayError, PaymentExpiredError */
function checkPayable(payment: PaymentDoc, now: Date): void {
  const { status, expiresAt, withdrawn } = payment;
  if (status === "succeeded") throw new AlreadyPaidError();
  if (isOver(payment) || withdrawn)
    throw new PaymentEndedError(withdrawn ? "cancelled" : status);
  if (status === "processing") throw new PaymentUnderWayError();
  if (expiresAt && isExpired(payment, now)) throw new PaymentExpiredError(expiresAt);
}
