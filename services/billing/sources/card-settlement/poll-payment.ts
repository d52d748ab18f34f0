/**
 * The background job that polls the payment provider for a payment's state, and books the changes. It runs immediately
 * after a webhook, and otherwise on a timer. It also cancels a payment that has expired.
 */
import type { JobKind, Settle, Tx } from "#backbone";
import {
  applyRemoteState,
  cancelLocally,
  decideNextPoll,
  findCancelReason,
  hasFinalStatus,
  isExpired,
} from "../../documents/card-payments/decisions.ts";
import type { BillingDeps } from "../../documents/card-payments/deps.ts";
import { isUnknownAtProvider } from "../../documents/card-payments/errors.ts";
import {
  buildPollJob,
  POLL_JOB_KIND,
  type PollJobData,
} from "../../documents/card-payments/poll-job.ts";
import { payments } from "../../documents/card-payments/repository.ts";
import { retryUntilRefused } from "../../documents/card-payments/retries.ts";
import { ensureDailyBalanceReading } from "../connected-accounts/read-balance.ts";
import { settleDispute } from "./dispute.ts";
import { postProviderFee, savePaymentChange } from "./settle.ts";
import { syncRefunds } from "./sync-refunds.ts";

const findPaymentById = (tx: Tx<"billing">, _id: string) => payments(tx).findOne({ _id });

export const pollPaymentJob: JobKind<"billing", PollJobData> = {
  kind: POLL_JOB_KIND,
  whilePaused:
    "Card payments are not noticed, so bookings and jobs that are paid meanwhile expire, and are refunded afterwards.",
  run: async (
    { data: { paymentId, looks: pollCount } },
    { store, deps },
  ): Promise<Settle<"billing">> => {
    const payment = await payments(store.db).findOne({ _id: paymentId });
    if (!payment?.provider) return (tx) => checkUnstartedPayment(tx, deps, paymentId);
    const providerAccount = payment.provider;
    const { name, ref, account } = providerAccount;
    const provider = deps.providerOf(name);
    const remotePayment = await provider.read(ref, account).catch((error: unknown) => {
      if (payment.withdrawn && isUnknownAtProvider(error)) return undefined;
      throw error;
    });
    if (!remotePayment) return (tx) => endUnknownPayment(tx, deps, paymentId);
    const cancelReason = findCancelReason(payment, remotePayment, deps.clock());
    // If the payment must be cancelled, use the state that `cancel` returns, because the payer may have paid at the
    // last moment.
    const latestRemotePayment =
      cancelReason && remotePayment.status !== "cancelled"
        ? await provider.cancel(ref, account)
        : remotePayment;
    // The provider clears the reason for the last decline when it cancels a payment, so the reason from the first read
    // is the fallback.
    const declineReason = latestRemotePayment.declined ?? remotePayment.declined;
    return async (tx) => {
      const before = await findPaymentById(tx, paymentId);
      if (!before) return;
      const after = applyRemoteState(
        before,
        { ...latestRemotePayment, declined: declineReason },
        cancelReason,
        tx.now,
      );
      await savePaymentChange(tx, deps, before, after);
      await postProviderFee(tx, after, latestRemotePayment.fee);
      if (after.status === "succeeded")
        await ensureDailyBalanceReading(tx, providerAccount);
      const afterRefunds = await syncRefunds(tx, after, latestRemotePayment.refunds);
      const afterDispute = await settleDispute(
        tx,
        afterRefunds,
        latestRemotePayment.dispute,
      );
      const nextPollAt = decideNextPoll(
        afterDispute,
        latestRemotePayment,
        pollCount,
        tx.now,
      );
      if (nextPollAt)
        await tx.reschedule(buildPollJob(afterDispute, nextPollAt, pollCount + 1));
    };
  },
  ...retryUntilRefused,
};

/**
 * Cancels a withdrawn payment that the payment provider doesn't know, so that a new payment can be created for its
 * booking, quote or invoice.
 */
async function endUnknownPayment(
  tx: Tx<"billing">,
  deps: BillingDeps,
  paymentId: string,
): Promise<void> {
  const payment = await findPaymentById(tx, paymentId);
  if (payment && !hasFinalStatus(payment))
    await savePaymentChange(tx, deps, payment, cancelLocally(payment, tx.now));
}

async function checkUnstartedPayment(
  tx: Tx<"billing">,
  deps: BillingDeps,
  paymentId: string,
): Promise<void> {
  const payment = await findPaymentById(tx, paymentId);
  if (!payment || hasFinalStatus(payment)) return;
  // The payer has started paying since this job read the payment, so the job runs again and asks the provider.
  if (payment.provider) return tx.reschedule(buildPollJob(payment, tx.now));
  const shouldEnd = payment.withdrawn || isExpired(payment, tx.now);
  if (shouldEnd)
    return savePaymentChange(tx, deps, payment, cancelLocally(payment, tx.now));
  if (payment.expiresAt) await tx.reschedule(buildPollJob(payment, payment.expiresAt));
}
