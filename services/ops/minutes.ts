/** Converts the stored metrics of one minute to the form that the console's charts use. */
import type { ResultOf } from "#shared/contract";
import { estimateQuantile, type MinuteDoc } from "#shared/metrics/minute";

export type MinuteView = ResultOf<"ops.metrics">["items"][number];

export function viewMinute({
  _id,
  until,
  published,
  retried,
  deadLettered,
  requests,
  failures,
  lagSeconds,
  took: durationBuckets = {},
  queued = {},
}: MinuteDoc): MinuteView {
  const seconds = Math.round((until.getTime() - _id.getTime()) / 1000);
  const perSecond = (count: number): number => count / Math.max(1, seconds);
  return {
    at: _id.toISOString(),
    seconds,
    eventsPerSecond: perSecond(published),
    relayLagSeconds: lagSeconds,
    queued: Object.values(queued).reduce((total, messages) => total + messages, 0),
    retries: retried,
    deadLetters: deadLettered,
    requestsPerSecond: perSecond(requests),
    failures,
    p99Seconds: estimateQuantile(0.99, durationBuckets),
  };
}
