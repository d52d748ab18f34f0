/** Rules for bulk operations. */

import type { Answer } from "../../dead-letters/action-schemas.ts";
import { later } from "../../util/time/clock.ts";
import { BulkStateError, SelectionError } from "./errors.ts";
import type { BulkDoc, Refusal, Share } from "./repository.ts";
import type { Careful, Selection, Verb } from "./schemas.ts";
import type { Stage } from "./stage.ts";
import { BULK_STATES } from "./states.ts";

/** Delay before asking an unavailable service again, in milliseconds. */
export const AWAY_RETRY_MS = 2_000;
/** An operation stops if a service is unavailable for this long. Milliseconds. */
export const AWAY_LIMIT_MS = 3_600_000;
/** Number of examples per reason. */
const EXAMPLES = 3;
/** Number of separate reasons. Further ones are counted together. */
const REASONS = 50;
const OTHERS = "OTHERS";

/** The default status for a verb, if the filter has none. */
export const statusFor = (verb: Verb): "open" | "discarded" =>
  verb === "restore" ? "discarded" : "open";

/** @throws SelectionError */
export function checkSelection(
  { filter, ids, limit, until }: Selection,
  now: Date,
): void {
  const named = Object.keys(filter ?? {}).filter((field) => field !== "status");
  if (ids && filter) throw new SelectionError("Use either ids or a filter, not both.");
  if (!ids && named.length === 0)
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

/** @returns undefined if no option is set @throws SelectionError for a dry run, which sends nothing */
export function stageOf(
  asked: { [K in keyof Careful]: Careful[K] | undefined },
  dryRun: boolean,
): Stage | undefined {
  const { rate = null, canary = null, stopAfterFailures = null } = asked;
  const isAsked = [rate, canary, stopAfterFailures].some((value) => value !== null);
  if (isAsked && dryRun)
    throw new SelectionError(
      "A dry run sends nothing, so rate, canary and stopAfterFailures are not allowed.",
      "/dryRun",
    );
  return isAsked
    ? { rate, canary, stopAfterFailures, forgiven: 0, nextAt: null }
    : undefined;
}

/** Whether the operation continues. */
export const isGoing = ({ status }: Pick<BulkDoc, "status">): boolean =>
  status !== "paused" && BULK_STATES.steps[status].length > 0;

type Ending = Pick<BulkDoc, "status" | "stoppedBy" | "endedAt">;

/** @throws BulkStateError unless it is running */
export function checkPause(operation: Ending & Pick<BulkDoc, "pausedBy">): void {
  checkStop(operation);
  if (operation.status === "paused")
    throw new BulkStateError(
      `It was already paused by ${operation.pausedBy}.`,
      operation.status,
    );
}

/** @throws BulkStateError unless it is paused */
export function checkResume({ status, stoppedBy, endedAt }: Ending): void {
  if (status === "paused") return;
  const at = endedAt?.toISOString();
  if (status === "selecting" || status === "running")
    throw new BulkStateError("It is already running.", status);
  if (status === "done")
    throw new BulkStateError(`It has already ended at ${at}.`, status);
  const message = `It was stopped by ${stoppedBy} and can't be resumed. Start another operation for the remaining letters.`;
  throw new BulkStateError(message, status);
}

/** The status in which it continues. */
export const resumed = ({ shares }: Pick<BulkDoc, "shares">): "selecting" | "running" =>
  shares.some(({ selecting }) => selecting) ? "selecting" : "running";

/** @throws BulkStateError */
export function checkStop({ status, stoppedBy, endedAt }: Ending): void {
  const at = endedAt?.toISOString();
  if (status === "done")
    throw new BulkStateError(`It has already ended at ${at}.`, status);
  if (status === "stopped")
    throw new BulkStateError(`It was already stopped by ${stoppedBy} at ${at}.`, status);
  if (status === "stopping")
    throw new BulkStateError(
      `It is already being stopped by ${stoppedBy}; the current chunk is completed first.`,
      status,
    );
}

type Outcomes = Answer<"bulk">["outcomes"];

/** Adds the refusals of a chunk. */
export function withRefusals(
  refusals: readonly Refusal[],
  outcomes: Outcomes,
): Refusal[] {
  const all = refusals.map((refusal) => ({
    ...refusal,
    examples: [...refusal.examples],
  }));
  for (const { id, outcome, code, message } of outcomes) {
    if (outcome !== "refused") continue;
    const name = code ?? OTHERS;
    const isKnown = all.length < REASONS || all.some((refusal) => refusal.code === name);
    const reason = reasonOf(all, isKnown ? name : OTHERS);
    reason.count++;
    const text = message ?? "";
    if (
      reason.examples.length < EXAMPLES &&
      reason.examples.every((example) => example.message !== text)
    )
      reason.examples.push({ id, message: text });
  }
  return all.sort((a, b) => b.count - a.count || (a.code < b.code ? -1 : 1));
}

function reasonOf(all: Refusal[], code: string): Refusal {
  const known = all.find((refusal) => refusal.code === code);
  if (known) return known;
  const made: Refusal = { code, count: 0, examples: [] };
  all.push(made);
  return made;
}

export const countsOf = (outcomes: Outcomes): { done: number; refused: number } => {
  const refused = outcomes.filter(({ outcome }) => outcome === "refused").length;
  return { done: outcomes.length - refused, refused };
};

/** A service did not answer. */
export const awayNow = (share: Share, message: string, now: Date): Share => ({
  ...share,
  away: {
    since: share.away?.since ?? now,
    message,
    askAt: later(now, AWAY_RETRY_MS),
  },
});

const isWorthAsking = ({ away }: Share, now: Date): boolean =>
  away === null || away.askAt <= now;

export type Next =
  | { kind: "select"; share: Share }
  /** Ask one of these services. `begun`: only chunks that were already started. */
  | { kind: "step"; services: string[]; begun: boolean }
  | { kind: "wait"; until: Date }
  | { kind: "end"; status: "done" | "stopped"; note: string | null };

/** The next action according to the operation; the chunks decide whether a step remains. */
export function nextOf(operation: Pick<BulkDoc, "status" | "shares">, now: Date): Next {
  const { status, shares } = operation;
  const lost = shares.find(
    ({ away }) => away && now.getTime() - away.since.getTime() > AWAY_LIMIT_MS,
  );
  if (lost)
    return {
      kind: "end",
      status: "stopped",
      note: `${lost.service} has not answered for an hour.`,
    };
  const worth = shares.filter((share) => isWorthAsking(share, now));
  const unread = worth.find(({ selecting }) => selecting);
  if (status !== "stopping" && unread) return { kind: "select", share: unread };
  if (worth.length > 0)
    return {
      kind: "step",
      services: worth.map(({ service }) => service),
      begun: status === "stopping",
    };
  return waitOf(shares, now);
}

/** The available services have no chunks left. */
export function nextWithoutChunk(
  { status, shares }: Pick<BulkDoc, "status" | "shares">,
  left: number,
  now: Date,
): Next {
  const unfinished =
    left > 0 || (status !== "stopping" && shares.some(({ selecting }) => selecting));
  if (unfinished) return waitOf(shares, now);
  return { kind: "end", status: status === "stopping" ? "stopped" : "done", note: null };
}

function waitOf(shares: readonly Share[], now: Date): Next {
  const times = shares.flatMap(({ away }) => (away ? [away.askAt.getTime()] : []));
  return {
    kind: "wait",
    until: new Date(
      Math.max(now.getTime(), Math.min(...times, now.getTime() + AWAY_RETRY_MS)),
    ),
  };
}
