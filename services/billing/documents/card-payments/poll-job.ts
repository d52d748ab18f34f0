/** Builds the background job that polls the payment provider for a payment's state. */
import type { NewJob } from "#backbone";
import type { PaymentDoc } from "./model.ts";

/**
 * The job queue ("lane") for calls to the payment provider. It is separate, so that a slow provider doesn't delay other
 * jobs.
 */
export const PROVIDER_LANE = "provider";
export const POLL_JOB_KIND = "follow-payment";

export interface PollJobData {
  paymentId: string;
  /** The number of polls so far, which determines the delay until the next poll. A webhook resets it to 0. */
  looks: number;
}

/**
 * Returns the `cause` of a job for this payment, so that the job's events have the correlation id of the request that
 * created the payment.
 */
export const buildJobCause = ({ correlationId }: Pick<PaymentDoc, "correlationId">) => ({
  actorId: "system:billing",
  ...(correlationId !== null && { correlationId }),
});

/**
 * Builds the job that polls the payment at `dueAt`. Pass it to `tx.reschedule`, which replaces the payment's existing
 * poll job. A poll that is already running then can't commit its outdated result.
 */
export const buildPollJob = (
  payment: PaymentDoc,
  dueAt: Date,
  pollCount = 0,
): NewJob<PollJobData> => ({
  kind: POLL_JOB_KIND,
  key: payment._id,
  lane: PROVIDER_LANE,
  dueAt,
  data: { paymentId: payment._id, looks: pollCount },
  cause: buildJobCause(payment),
});
