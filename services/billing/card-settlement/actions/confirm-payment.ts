import type { Db } from "mongodb";
import { checkVersion } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { revise } from "#shared/revise";
import { isExpired, isOver, nextLook } from "../../card-payments/decisions.ts";
import {
  AlreadyPaidError,
  NotPayerError,
  PaymentEndedError,
  PaymentExpiredError,
  PaymentUnderWayError,
  providerUnavailable,
} from "../../card-payments/errors.ts";
import { withFreshKey } from "../../card-payments/fresh-key.ts";
import { lookAt } from "../../card-payments/look.ts";
import { type PaymentDoc, viewPayment } from "../../card-payments/model.ts";
import type { PaymentProvider, Seen } from "../../card-payments/provider.ts";
import { findPayment, payments } from "../../card-payments/repository.ts";
import { accountToCharge } from "../../connected-accounts/accounts.ts";
import { savePayment } from "../settle.ts";

type There = NonNullable<PaymentDoc["provider"]>;

/**
 * Concurrent calls create one payment at the provider, because they share an idempotency key. If that key is spent, the
 * first one to be stored counts, and the other calls must be repeated. A payment that is not stored charges nobody,
 * since the payer needs our response to pay.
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
    const { there, seen } = await begin(store.db, provider, payment);
    // The provider's status is ahead of ours; we have yet to process its webhook.
    if (seen.status === "succeeded") throw new AlreadyPaidError();
    if (seen.status === "processing") throw new PaymentUnderWayError();
    if (seen.status === "cancelled") throw new PaymentEndedError("cancelled");
    return store.inTransaction(async (tx) => {
      const before = (await payments(tx).findOne({ _id: payment._id })) ?? payment;
      checkPayable(before, now);
      if (before.provider && before.provider.ref !== there.ref)
        throw providerUnavailable(provider.name);
      const after = before.provider ? before : begun(before, there, tx.now);
      if (after !== before) {
        await savePayment(tx, after);
        await tx.reschedule(lookAt(after, nextLook(after, 0, tx.now), 1));
      }
      return {
        ...viewPayment(after),
        provider: provider.name,
        payUrl: seen.payUrl,
        clientSecret: seen.clientSecret,
        publishableKey: provider.publishableKey,
        connectedAccount: there.account ?? null,
      };
    });
  },
);

async function begin(
  db: Db,
  provider: PaymentProvider,
  payment: PaymentDoc,
): Promise<{ there: There; seen: Seen }> {
  const { _id: paymentId, provider: there, amount, currency, subject } = payment;
  if (there) return { there, seen: await provider.read(there.ref, there.account) };
  const account = await accountToCharge(db, provider.name, payment);
  const canWait = payment.expiresAt === null;
  const seen = await withFreshKey(`payment/${paymentId}`, (key) =>
    provider.start({ key, paymentId, amount, currency, subject, account, canWait }),
  );
  return {
    there: { name: provider.name, ref: seen.ref, ...(account && { account }) },
    seen,
  };
}

const begun = (payment: PaymentDoc, provider: There, now: Date): PaymentDoc =>
  revise(payment, now, { provider, status: "requires_action" });

/** @throws AlreadyPaidError, PaymentEndedError, PaymentUnderWayError, PaymentExpiredError */
function checkPayable(payment: PaymentDoc, now: Date): void {
  const { status, expiresAt, withdrawn } = payment;
  if (status === "succeeded") throw new AlreadyPaidError();
  if (isOver(payment) || withdrawn)
    throw new PaymentEndedError(withdrawn ? "cancelled" : status);
  if (status === "processing") throw new PaymentUnderWayError();
  if (expiresAt && isExpired(payment, now)) throw new PaymentExpiredError(expiresAt);
}
