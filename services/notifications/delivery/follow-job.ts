/** Builds the job that polls a provider for the status of a message that the provider has queued. */
import type { NewJob } from "#backbone";
import { later, MINUTE_MS } from "#backbone/basics";
import type { ProviderMessageId } from "../channels/channel.ts";

export const POLL_JOB_KIND = "follow-delivery";
/**
 * The polling jobs have their own lane (a waiting line for jobs), so that they don't use up the rate limit for sending
 * messages.
 */
export const POLL_LANE = "follow";

export interface PollJobData {
  notificationId: string;
  /** The id that the provider has given the message. */
  receipt: ProviderMessageId;
  /** When the provider accepted the message. */
  takenAt: Date;
  /** When the message was first due. Retries end one day after this time. */
  since: Date;
  /** How often the message has already been sent again after the provider reported a failure. */
  resent: number;
}

/**
 * Returns the delay until the next poll. It equals the time since the provider accepted the message, but is at least 1
 * second and at most 5 minutes.
 */
export const computePollDelayMs = ({ takenAt }: PollJobData, now: Date): number =>
  Math.min(5 * MINUTE_MS, Math.max(1_000, now.getTime() - takenAt.getTime()));

export const buildPollJob = (data: PollJobData, now: Date): NewJob<PollJobData> => ({
  kind: POLL_JOB_KIND,
  key: data.notificationId,
  data,
  lane: POLL_LANE,
  dueAt: later(now, computePollDelayMs(data, now)),
});
