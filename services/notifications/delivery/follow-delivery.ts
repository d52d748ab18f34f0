/**
 * The job that polls a provider for the status of a message that the provider has queued. The notification stays
 * `queued` until the result is known.
 */
import type { JobKind, Settle } from "#backbone";
import { HOUR_MS, later } from "#backbone/basics";
import { getErrorCode } from "#backbone/support";
import type { DeliveryProgress } from "../channels/channel.ts";
import type { ExternalChannel } from "../channels/schemas.ts";
import { AddressDeadError, ChannelUnavailableError } from "../errors.ts";
import type { NotificationDoc } from "../model.ts";
import { chooseLane, laneName } from "../planning/plan.ts";
import {
  computeRetry,
  DELIVER_JOB_KIND,
  type DeliverData,
  type DeliverTools,
  MAX_AGE_MS,
} from "./deliver.ts";
import {
  buildPollJob,
  computePollDelayMs,
  POLL_JOB_KIND,
  type PollJobData,
} from "./follow-job.ts";
import { countAttempt } from "./metrics.ts";
import { type InvalidAddress, recordOutcome } from "./outcomes.ts";

/**
 * Some mobile carriers never confirm a delivery. So a message that the carrier has received counts as sent if no
 * failure is reported within this time.
 */
const ASSUME_SENT_AFTER_MS = HOUR_MS;
/**
 * Limits the cost of messages that the provider charges for although they fail. After such a failure, the message is
 * given up if it has already been resent this many times, for whatever reason.
 */
const MAX_BILLED_RESENDS = 2;

const computeAgeMs = ({ takenAt }: PollJobData, now: Date): number =>
  now.getTime() - takenAt.getTime();

const recordFailure = (
  { notificationId }: PollJobData,
  error: unknown,
  invalidAddresses: readonly InvalidAddress[] = [],
): Settle<"notifications"> =>
  recordOutcome(
    [notificationId],
    { status: "failed", reason: getErrorCode(error) },
    invalidAddresses,
  );

export const pollDeliveryStatus: JobKind<"notifications", PollJobData> = {
  kind: POLL_JOB_KIND,
  run: ({ data }, tools) => checkProgress(data, tools),
  retryAfter: (_failures, _error, { data }, now) =>
    computeAgeMs(data, now) > MAX_AGE_MS ? null : computePollDelayMs(data, now),
  giveUp: ({ data }, error) => recordFailure(data, error),
};

async function checkProgress(
  data: PollJobData,
  { deps: { read, senders, metrics, clock }, logger }: DeliverTools,
): Promise<Settle<"notifications">> {
  const doc = await read.notification(data.notificationId);
  if (doc?.status !== "queued" || doc.channel === "in_app") return async () => {};
  const { channel } = doc;
  const progress = await senders[channel].fetchProgress?.(data.receipt);
  if (!progress)
    throw new ChannelUnavailableError("The provider is no longer configured.");
  const now = clock();
  if (progress.status === "failed") {
    countAttempt(metrics, channel, progress.error);
    logger.warn(`${channel} of notification ${doc._id}: ${progress.error.message}`);
    return handleFailure(data, doc, channel, progress, now);
  }
  const ageMs = computeAgeMs(data, now);
  if (
    progress.status === "delivered" ||
    (progress.status === "forwarded" && ageMs >= ASSUME_SENT_AFTER_MS)
  ) {
    countAttempt(metrics, channel);
    return recordOutcome([doc._id], { status: "sent" });
  }
  if (ageMs > MAX_AGE_MS)
    throw new ChannelUnavailableError("The provider has not sent it.");
  return (tx) => tx.schedule(buildPollJob(data, now));
}

/**
 * Handles a failure that the provider reports after it has accepted the message. Schedules a retry if the error allows
 * one. Otherwise it records the failure, and disables the address if that is invalid.
 */
function handleFailure(
  data: PollJobData,
  { _id, userId, template }: NotificationDoc,
  channel: ExternalChannel,
  { error, to: address, isBilled }: Extract<DeliveryProgress, { status: "failed" }>,
  now: Date,
): Settle<"notifications"> {
  if (error instanceof AddressDeadError)
    return recordFailure(data, error, [
      { userId, channel, address, reason: getErrorCode(error) },
    ]);
  const resendCount = data.resent + 1;
  const retry = computeRetry(resendCount, error, data.since, now);
  if (retry === null || (isBilled && resendCount > MAX_BILLED_RESENDS))
    return recordFailure(data, error);
  return (tx) =>
    tx.schedule({
      kind: DELIVER_JOB_KIND,
      key: _id,
      data: {
        notificationId: _id,
        since: data.since,
        resent: resendCount,
      } satisfies DeliverData,
      lane: laneName(channel, chooseLane(template, false)),
      dueAt: later(now, typeof retry === "number" ? retry : retry.inMs),
    });
}
