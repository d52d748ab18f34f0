/**
 * The rules of bulk operations, which replay, discard or restore many dead letters. The functions here don't access the
 * database.
 */

import { later } from "../../../base/util/time/clock.ts";
import type { DeadLetterResult } from "../../../dead-letters/action-schemas.ts";
import type { CautiousReplay } from "./cautious-replay.ts";
import { BulkStateError, SelectionError } from "./errors.ts";
import type { BulkDoc, Refusal, ServiceProgress } from "./repository.ts";
import type { CautiousOptions, Selection, Verb } from "./schemas.ts";
import { BULK_STATES } from "./states.ts";

/** How long a bulk operation waits before it calls an unavailable service again. */
export const UNAVAILABLE_RETRY_MS = 2_000;
/** A bulk operation stops if one of its services has been unavailable for this long. */
export const MAX_UNAVAILABLE_MS = 3_600_000;
/** The number of example messages that are kept for each reason why dead letters were refused. */
const MAX_EXAMPLES = 3;
/** The number of reasons for refusals that are counted separately. Further reasons are counted together as `OTHERS`. */
const MAX_REASONS = 50;
const OTHER_REASONS_CODE = "OTHERS";

/** Returns the status of the dead letters that a replay, discard or restore selects if its filter names no status. */
export const defaultStatus = (verb: Verb): "open" | "discarded" =>
  verb === "restore" ? "discarded" : "open";

/**
 * Checks that the parameters select dead letters either by ids or by a filter.
 * @throws SelectionError if they are missing or contradict each other, or if `until` is in the future
 */
export function checkSelection(
  { filter, ids, limit, until }: Selection,
  now: Date,
): void {
  const filterFields = Object.keys(filter ?? {}).filter((field) => field !== "status");
  if (ids && filter) throw new SelectionError("Use either ids or a filter, not both.");
  if (!ids && filterFields.length === 0)
    throw new SelectionError(
      "Use either ids, or a filter with at least a consumer, an eventType or a fingerprint.",
    );
  if (ids && (limit !== undefined || until !== undefined))
    throw new SelectionError(
      "limit and until can only be combined with a filter, not with ids.",
      limit === undefined ? "/until" : "/limit",
    );
  if (until !== undefined && new Date(until) > now)
    throw new SelectionError("It is in the future.", "/until");
}

/**
 * Returns the initial state of a cautious replay, or undefined if none of `rate`, `canary` and `stopAfterFailures` is
 * set.
 * @throws SelectionError if one of them is set for a dry run, which sends nothing
 */
export function createCautiousReplay(
  options: { [K in keyof CautiousOptions]: CautiousOptions[K] | undefined },
  dryRun: boolean,
): CautiousReplay | undefined {
  const { rate = null, canary = null, stopAfterFailures = null } = options;
  const hasOption = [rate, canary, stopAfterFailures].some((value) => value !== null);
  if (hasOption && dryRun)
    throw new SelectionError(
      "A dry run sends nothing, so rate, canary and stopAfterFailures are not allowed.",
      "/dryRun",
    );
  return hasOption
    ? { rate, canary, stopAfterFailures, forgiven: 0, nextAt: null }
    : undefined;
}

/** Returns whether the bulk operation still has work to do, which is the case unless it is paused or has ended. */
export const isActive = ({ status }: Pick<BulkDoc, "status">): boolean =>
  status !== "paused" && BULK_STATES.steps[status].length > 0;

type EndFields = Pick<BulkDoc, "status" | "stoppedBy" | "endedAt">;

/**
 * Checks that the operation can be paused.
 * @throws BulkStateError unless it is selecting or running
 */
export function checkPause(operation: EndFields & Pick<BulkDoc, "pausedBy">): void {
  checkStop(operation);
  if (operation.status === "paused")
    throw new BulkStateError(
      `It was already paused by ${operation.pausedBy}.`,
      operation.status,
    );
}

/**
 * Checks that the operation can be resumed.
 * @throws BulkStateError unless it is paused
 */
export function checkResume({ status, stoppedBy, endedAt }: EndFields): void {
  if (status === "paused") return;
  const endTime = endedAt?.toISOString();
  if (status === "selecting" || status === "running")
    throw new BulkStateError("It is already running.", status);
  if (status === "done")
    throw new BulkStateError(`It has already ended at ${endTime}.`, status);
  const message = `It was stopped by ${stoppedBy} and can't be resumed. Start another operation for the remaining letters.`;
  throw new BulkStateError(message, status);
}

/**
 * Returns the status in which a paused operation continues: `selecting` if the selection of any service is incomplete.
 */
export const statusAfterResume = ({
  shares,
}: Pick<BulkDoc, "shares">): "selecting" | "running" =>
  shares.some(({ selecting }) => selecting) ? "selecting" : "running";

/**
 * Checks that the operation can be stopped.
 * @throws BulkStateError if it has ended or is already stopping
 */
export function checkStop({ status, stoppedBy, endedAt }: EndFields): void {
  const endTime = endedAt?.toISOString();
  if (status === "done")
    throw new BulkStateError(`It has already ended at ${endTime}.`, status);
  if (status === "stopped")
    throw new BulkStateError(
      `It was already stopped by ${stoppedBy} at ${endTime}.`,
      status,
    );
  if (status === "stopping")
    throw new BulkStateError(
      `It is already being stopped by ${stoppedBy}; the current chunk is completed first.`,
      status,
    );
}

type Outcomes = DeadLetterResult<"bulk">["outcomes"];

/**
 * Adds the dead letters that a service has just refused to the bulk operation's counts of refusals, and returns the new
 * list. The list has one entry for each error code, with the most frequent code first.
 */
export function addRefusals(refusals: readonly Refusal[], outcomes: Outcomes): Refusal[] {
  const groups = refusals.map((refusal) => ({
    ...refusal,
    examples: [...refusal.examples],
  }));
  for (const { id, outcome, code, message } of outcomes) {
    if (outcome !== "refused") continue;
    const name = code ?? OTHER_REASONS_CODE;
    const hasOwnGroup =
      groups.length < MAX_REASONS || groups.some((refusal) => refusal.code === name);
    const reason = findOrAddGroup(groups, hasOwnGroup ? name : OTHER_REASONS_CODE);
    reason.count++;
    const text = message ?? "";
    if (
      reason.examples.length < MAX_EXAMPLES &&
      reason.examples.every((example) => example.message !== text)
    )
      reason.examples.push({ id, message: text });
  }
  return groups.sort((a, b) => b.count - a.count || (a.code < b.code ? -1 : 1));
}

function findOrAddGroup(groups: Refusal[], code: string): Refusal {
  const existing = groups.find((refusal) => refusal.code === code);
  if (existing) return existing;
  const group: Refusal = { code, count: 0, examples: [] };
  groups.push(group);
  return group;
}

export const countOutcomes = (outcomes: Outcomes): { done: number; refused: number } => {
  const refused = outcomes.filter(({ outcome }) => outcome === "refused").length;
  return { done: outcomes.length - refused, refused };
};

/**
 * Returns a copy of a service's progress in a bulk operation (`share`), marked as unavailable. The field `away` says
 * since when the service has not responded, and when to call it again.
 */
export const markUnavailable = (
  share: ServiceProgress,
  message: string,
  now: Date,
): ServiceProgress => ({
  ...share,
  away: {
    since: share.away?.since ?? now,
    message,
    askAt: later(now, UNAVAILABLE_RETRY_MS),
  },
});

const isDueForCall = ({ away: outage }: ServiceProgress, now: Date): boolean =>
  outage === null || outage.askAt <= now;

export type NextAction =
  | { kind: "select"; share: ServiceProgress }
  /**
   * Process a chunk of dead letters of one of these services. While the operation is stopping, only chunks that were
   * already begun are processed.
   */
  | { kind: "step"; services: string[]; onlyBegunChunks: boolean }
  | { kind: "wait"; until: Date }
  | { kind: "end"; status: "done" | "stopped"; note: string | null };

/**
 * Decides what the operation does next: select more dead letters, process a chunk of them, wait for unavailable
 * services, or end. It doesn't know the chunks, so the caller may find that no chunk is left to process.
 */
export function decideNextAction(
  operation: Pick<BulkDoc, "status" | "shares">,
  now: Date,
): NextAction {
  const { status, shares } = operation;
  const timedOutShare = shares.find(
    ({ away: outage }) =>
      outage && now.getTime() - outage.since.getTime() > MAX_UNAVAILABLE_MS,
  );
  if (timedOutShare)
    return {
      kind: "end",
      status: "stopped",
      note: `${timedOutShare.service} has not answered for an hour.`,
    };
  const callableShares = shares.filter((share) => isDueForCall(share, now));
  const selectingShare = callableShares.find(({ selecting }) => selecting);
  if (status !== "stopping" && selectingShare)
    return { kind: "select", share: selectingShare };
  if (callableShares.length > 0)
    return {
      kind: "step",
      services: callableShares.map(({ service }) => service),
      onlyBegunChunks: status === "stopping",
    };
  return waitForServices(shares, now);
}

/**
 * Decides whether the operation waits or ends, once the available services have no chunks of dead letters left to
 * process.
 * @param remainingChunks the number of chunks that are left for unavailable services
 */
export function decideWaitOrEnd(
  { status, shares }: Pick<BulkDoc, "status" | "shares">,
  remainingChunks: number,
  now: Date,
): NextAction {
  const isUnfinished =
    remainingChunks > 0 ||
    (status !== "stopping" && shares.some(({ selecting }) => selecting));
  if (isUnfinished) return waitForServices(shares, now);
  return { kind: "end", status: status === "stopping" ? "stopped" : "done", note: null };
}

function waitForServices(shares: readonly ServiceProgress[], now: Date): NextAction {
  const retryTimes = shares.flatMap(({ away: outage }) =>
    outage ? [outage.askAt.getTime()] : [],
  );
  return {
    kind: "wait",
    until: new Date(
      Math.max(
        now.getTime(),
        Math.min(...retryTimes, now.getTime() + UNAVAILABLE_RETRY_MS),
      ),
    ),
  };
}
