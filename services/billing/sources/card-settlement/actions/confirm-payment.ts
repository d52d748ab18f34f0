import type { Db } from "mongodb";
import { checkVersion } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { revise } from "#shared/revise";
import {
  computeNextPollTime,
  hasFinalStatus,
  isExpired,
} from "../../../documents/card-payments/decisions.ts";
import {
  AlreadyPaidError,
  createProviderUnavailableError,
  NotPayerError,
  PaymentEndedError,
  PaymentExpiredError,
  PaymentUnderWayError,
} from "../../../documents/card-payments/errors.ts";
import { retryWithNewKey } from "../../../documents/card-payments/fresh-key.ts";
import { type PaymentDoc, viewPayment } from "../../../documents/card-payments/model.ts";
import { buildPollJob } from "../../../documents/card-payments/poll-job.ts";
import type {
  PaymentProvider,
  RemotePayment,
} from "../../../documents/card-payments/provider.ts";
import { findPayment, payments } from "../../../documents/card-payments/repository.ts";
import { findReceivingAccount } from "../../connected-accounts/accounts.ts";
import { savePayment } from "../settle.ts";

type ProviderRef = NonNullable<PaymentDoc["provider"]>;

/**
 * Starts the payment at the payment provider, and returns the URL or client secret that the payer needs.
 * Concurrent calls use the same idempotency key, so the provider normally creates only one payment. But if the provider
 * has cached a failure for that key, each call uses a new key and creates its own payment. Only the first is stored,
 * and the other calls fail. Their payments charge nobody, because their URLs and secrets are never returned.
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
    const { providerRef, remotePayment } = await startAtProvider(
      store.db,
      provider,
      payment,
    );
    // The provider's status is checked too, because billing may not have processed the latest webhook yet.
    if (remotePayment.status === "succeeded") throw new AlreadyPaidError();
    if (remotePayment.status === "processing") throw new PaymentUnderWayError();
    if (remotePayment.status === "cancelled") throw new PaymentEndedError("cancelled");
    return store.inTransaction(async (tx) => {
      const before = (await payments(tx).findOne({ _id: payment._id })) ?? payment;
      checkPayable(before, now);
      if (before.provider && before.provider.ref !== providerRef.ref)
        throw createProviderUnavailableError(
          provider.name,
          false,
          "another request has started this payment",
        );
      const after = before.provider ? before : markStarted(before, providerRef, tx.now);
      if (after !== before) {
        await savePayment(tx, after);
        await tx.reschedule(
          buildPollJob(after, computeNextPollTime(after, 0, tx.now), 1),
        );
      }
      return {
        ...viewPayment(after),
        provider: provider.name,
        payUrl: remotePayment.payUrl,
        clientSecret: remotePayment.clientSecret,
        publishableKey: provider.publishableKey,
        connectedAccount: providerRef.account ?? null,
      };
    });
  },
);

async function startAtProvider(
  db: Db,
  provider: PaymentProvider,
  payment: PaymentDoc,
): Promise<{ providerRef: ProviderRef; remotePayment: RemotePayment }> {
  const { _id: paymentId, provider: providerRef, amount, currency, subject } = payment;
  if (providerRef)
    return {
      providerRef,
      remotePayment: await provider.read(providerRef.ref, providerRef.account),
    };
  const account = await findReceivingAccount(db, provider.name, payment);
  const canWait = payment.expiresAt === null;
  const remotePayment = await retryWithNewKey(`payment/${paymentId}`, (key) =>
    provider.start({ key, paymentId, amount, currency, subject, account, canWait }),
  );
  return {
    providerRef: {
      name: provider.name,
      ref: remotePayment.ref,
      ...(account && { account }),
    },
    remotePayment,
  };
}

const markStarted = (payment: PaymentDoc, provider: ProviderRef, now: Date): PaymentDoc =>
  revise(payment, now, { provider, status: "requires_action" });

/**
 * Checks that the payer can still pay this payment.
 * @throws AlreadyPaidError, PaymentEndedError, PaymentUnderWayError, PaymentExpiredError
 */
function checkPayable(payment: PaymentDoc, now: Date): void {
  const { status, expiresAt, withdrawn } = payment;
  if (status === "succeeded") throw new AlreadyPaidError();
  if (hasFinalStatus(payment) || withdrawn)
    throw new PaymentEndedError(withdrawn ? "cancelled" : status);
  if (status === "processing") throw new PaymentUnderWayError();
  if (expiresAt && isExpired(payment, now)) throw new PaymentExpiredError(expiresAt);
}
