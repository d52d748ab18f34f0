/** The job that asks the provider what has become of a message. Until that is known, the notification stays `queued`. */
import type { JobKind, Settle } from "#backbone";
import { HOUR_MS, later } from "#backbone/basics";
import { getErrorCode } from "#backbone/support";
import type { Progress } from "../channels/channel.ts";
import type { OutsideChannel } from "../channels/schemas.ts";
import { AddressDeadError, ChannelUnavailableError } from "../errors.ts";
import type { NotificationDoc } from "../model.ts";
import { chooseLane, laneName } from "../planning/plan.ts";
import {
  DELIVER,
  type DeliverData,
  type DeliverTools,
  MAX_AGE_MS,
  retryAfter,
} from "./deliver.ts";
import { FOLLOW, type FollowData, followJob, pauseMs } from "./follow-job.ts";
import { countAttempt } from "./metrics.ts";
import { type DeadAddress, recordOutcome } from "./outcomes.ts";

/** Some carriers never confirm a delivery. If they report no failure in this time, the message counts as sent. */
const SILENCE_MS = HOUR_MS;
/** A billed failure is sent again only this often. Earlier resends of any kind count. */
const MAX_BILLED_RESENDS = 2;

const ageOf = ({ takenAt }: FollowData, now: Date): number =>
  now.getTime() - takenAt.getTime();

const failed = (
  { notificationId }: FollowData,
  error: unknown,
  dead: readonly DeadAddress[] = [],
): Settle<"notifications"> =>
  recordOutcome(
    [notificationId],
    { status: "failed", reason: getErrorCode(error) },
    dead,
  );

export const followDelivery: JobKind<"notifications", FollowData> = {
  kind: FOLLOW,
  run: ({ data }, tools) => look(data, tools),
  retryAfter: (_failures, _error, { data }, now) =>
    ageOf(data, now) > MAX_AGE_MS ? null : pauseMs(data, now),
  giveUp: ({ data }, error) => failed(data, error),
};

async function look(
  data: FollowData,
  { deps: { read, senders, metrics, clock }, logger }: DeliverTools,
): Promise<Settle<"notifications">> {
  const doc = await read.notification(data.notificationId);
  if (doc?.status !== "queued" || doc.channel === "in_app") return async () => {};
  const { channel } = doc;
  const progress = await senders[channel].progressOf?.(data.receipt);
  if (!progress)
    throw new ChannelUnavailableError("The provider is no longer configured.");
  const now = clock();
  if (progress.status === "failed") {
    countAttempt(metrics, channel, progress.error);
    logger.warn(`${channel} of notification ${doc._id}: ${progress.error.message}`);
    return afterFailure(data, doc, channel, progress, now);
  }
  const age = ageOf(data, now);
  if (
    progress.status === "delivered" ||
    (progress.status === "forwarded" && age >= SILENCE_MS)
  ) {
    countAttempt(metrics, channel);
    return recordOutcome([doc._id], { status: "sent" });
  }
  if (age > MAX_AGE_MS)
    throw new ChannelUnavailableError("The provider has not sent it.");
  return (tx) => tx.schedule(followJob(data, now));
}

/** The same as after a failure that the provider reports at once. */
function afterFailure(
  data: FollowData,
  { _id, userId, template }: NotificationDoc,
  channel: OutsideChannel,
  { error, to: address, isBilled }: Extract<Progress, { status: "failed" }>,
  now: Date,
): Settle<"notifications"> {
  if (error instanceof AddressDeadError)
    return failed(data, error, [
      { userId, channel, address, reason: getErrorCode(error) },
    ]);
  const resent = data.resent + 1;
  const retry = retryAfter(resent, error, data.since, now);
  if (retry === null || (isBilled && resent > MAX_BILLED_RESENDS))
    return failed(data, error);
  return (tx) =>
    tx.schedule({
      kind: DELIVER,
      key: _id,
      data: { notificationId: _id, since: data.since, resent } satisfies DeliverData,
      lane: laneName(channel, chooseLane(template, false)),
      dueAt: later(now, typeof retry === "number" ? retry : retry.inMs),
    });
}
