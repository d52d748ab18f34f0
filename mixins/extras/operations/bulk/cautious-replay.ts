/**
 * Controls a cautious bulk replay. It can send a few dead letters first as a trial (`canary`), limit the rate, and
 * pause automatically after failures.
 */

import { later } from "../../../base/util/time/clock.ts";
import type { DeadLetterResult } from "../../../dead-letters/action-schemas.ts";
import { MAX_STEP_SIZE } from "../../../dead-letters/bulk-action-schemas.ts";

export interface CautiousReplay {
  /** The maximum number of dead letters to replay per second. */
  rate: number | null;
  /** The number of dead letters to replay first, as a trial. The others wait until these have been handled. */
  canary: number | null;
  /** The operation pauses when this many replayed dead letters have failed again. */
  stopAfterFailures: number | null;
  /**
   * How many replays had failed when an operator last resumed the operation. This number is subtracted from the current
   * failures, so that `stopAfterFailures` counts from 0 again.
   */
  forgiven: number;
  /** The earliest time at which `rate` allows sending the next dead letters. */
  nextAt: Date | null;
}

export type SendDecision =
  /** Up to `maxCount` dead letters may be sent now. */
  | { kind: "go"; maxCount: number }
  | { kind: "wait"; until: Date }
  | { kind: "pause"; note: string };

export const SEND_FULL_STEP: SendDecision = { kind: "go", maxCount: MAX_STEP_SIZE };

const POLL_INTERVAL_MS = 500;
/**
 * With the option `stopAfterFailures`, at most this many replayed events may be waiting for their result. A replayed
 * event is retried for about 15 seconds before it counts as failed. Without this limit, too many more would be sent
 * before the first failures show.
 */
const MAX_IN_FLIGHT = 500;
/** If the operation has waited this long for the results of its replays, it pauses so that an operator investigates. */
const OUTCOME_TIMEOUT_MS = 3_600_000;

type StatusCounts = Pick<DeadLetterResult<"tally">, "open" | "replaying" | "resolved">;

/**
 * Decides whether a cautious replay sends more dead letters now, waits, or pauses.
 * @param counts the dead letters sent so far, by their current status. `open` means that they have failed again.
 * @param progressAt when the operation last made progress
 */
export function decideSending(
  replay: CautiousReplay,
  counts: StatusCounts,
  progressAt: Date,
  now: Date,
): SendDecision {
  const { canary, stopAfterFailures, nextAt } = replay;
  const failedCount = counts.open - replay.forgiven;
  const pendingCanaries = Math.max(0, (canary ?? 0) - counts.resolved);
  if (pendingCanaries > 0 && failedCount > 0)
    return {
      kind: "pause",
      note: `${describeFailures(failedCount)} in the trial (canary), so the others wait. Look at the error, and fix its cause. Then resume the operation, which tries the next letter first, or stop it.`,
    };
  if (stopAfterFailures !== null && failedCount >= stopAfterFailures)
    return {
      kind: "pause",
      note: `${describeFailures(failedCount)}. Fix the cause, then resume or stop the operation.`,
    };
  if (nextAt !== null && nextAt > now) return { kind: "wait", until: nextAt };
  const maxCount =
    pendingCanaries > 0
      ? pendingCanaries - counts.replaying
      : freeCapacity(replay, counts);
  if (maxCount > 0)
    return {
      kind: "go",
      maxCount: Math.min(maxCount, MAX_STEP_SIZE, maxPerStep(replay)),
    };
  if (now.getTime() - progressAt.getTime() > OUTCOME_TIMEOUT_MS)
    return {
      kind: "pause",
      note: `${counts.replaying} letters have had no result for an hour. Check whether their service is consuming.`,
    };
  return { kind: "wait", until: later(now, POLL_INTERVAL_MS) };
}

const describeFailures = (count: number): string =>
  count === 1
    ? "One replayed letter has failed again"
    : `${count} replayed letters have failed again`;

const freeCapacity = (
  { stopAfterFailures }: CautiousReplay,
  { replaying }: StatusCounts,
): number => (stopAfterFailures === null ? MAX_STEP_SIZE : MAX_IN_FLIGHT - replaying);

/**
 * Returns how many dead letters may be replayed in one batch: as many as `rate` allows in one second, but at least one.
 */
const maxPerStep = ({ rate }: CautiousReplay): number =>
  rate === null ? MAX_STEP_SIZE : Math.max(1, Math.floor(rate));

/** Returns the state after `count` dead letters were sent, with the time at which `rate` allows sending the next ones. */
export const applyRateLimit = (
  replay: CautiousReplay,
  count: number,
  now: Date,
): CautiousReplay =>
  replay.rate === null
    ? replay
    : { ...replay, nextAt: later(now, (count / replay.rate) * 1000) };
