/** The state machine of dead letters, and the conditions for a replay. */
import { DAY_MS } from "../base/util/time/clock.ts";
import { typedKeys } from "../base/util/values/records.ts";
import type { DeadLetter, DeadLetterStatus } from "./dead-letter.ts";
import {
  CompensatedError,
  DeadLetterStateError,
  InboxExpiredError,
  NotReplayableError,
  ReplayUnderWayError,
} from "./errors.ts";

export type Verb = "edit" | "replay" | "discard" | "restore";

const TRANSITIONS: Record<DeadLetterStatus, Partial<Record<Verb, DeadLetterStatus>>> = {
  open: { edit: "open", replay: "replaying", discard: "discarded" },
  // No action is allowed during a replay, because the handler may be about to succeed. The exception is a replay with
  // `force`, which `decideReplay` allows.
  replaying: {},
  discarded: { restore: "open" },
  resolved: {},
};

export const listAllowedVerbs = (status: DeadLetterStatus): Verb[] =>
  typedKeys(TRANSITIONS[status]);

/**
 * Returns the status that a dead letter has after an operator's action (`verb`), such as `replaying` after `replay`.
 * @throws DeadLetterStateError if the action is not allowed in the current status
 */
export function nextStatus(status: DeadLetterStatus, verb: Verb): DeadLetterStatus {
  const newStatus = TRANSITIONS[status][verb];
  if (!newStatus) throw new DeadLetterStateError(verb, status, listAllowedVerbs(status));
  return newStatus;
}

export type ValidationResult =
  { ok: true; code: null; message: null } | { ok: false; code: string; message: string };

export interface ReplayConditions {
  /** The result of validating the dead letter's body against the event's contract. */
  contract: ValidationResult;
  inboxRetentionDays: number;
  /**
   * If true, three kinds of replay are allowed that are otherwise rejected: of an event that was compensated, of one
   * that is too old to tell whether it was handled, and of a dead letter whose previous replay has no result yet. The
   * operator must have checked that this is safe.
   */
  force: boolean;
  newEventId: boolean;
  now: Date;
}

/**
 * Checks that a dead letter may be replayed, and returns its new status. With `force`, an operator can repeat a replay
 * that was lost, for example because its queue was purged. The event id must then stay the same, so that the consumer
 * recognises a duplicate if both replays arrive.
 * @throws DeadLetterStateError, ReplayUnderWayError, NotReplayableError, CompensatedError or InboxExpiredError if the
 * replay is not allowed
 */
export function decideReplay(
  deadLetter: DeadLetter,
  { contract, inboxRetentionDays, force, newEventId, now }: ReplayConditions,
): DeadLetterStatus {
  if (force && newEventId && deadLetter.status === "replaying")
    throw new ReplayUnderWayError();
  const status =
    force && deadLetter.status === "replaying"
      ? deadLetter.status
      : nextStatus(deadLetter.status, "replay");
  if (!contract.ok) throw new NotReplayableError(contract.code, contract.message);
  if (!force && deadLetter.compensatedAt)
    throw new CompensatedError(deadLetter.compensatedAt);
  if (!force && !isWithinRetention(deadLetter, inboxRetentionDays, now))
    throw new InboxExpiredError(deadLetter.firstFailedAt, inboxRetentionDays);
  return status;
}

/**
 * Returns whether the dead letter first failed at most `days` ago. The inbox (the record of handled events) keeps its
 * entries for that long, so for an older dead letter it can't tell whether the event has been handled since.
 */
export const isWithinRetention = (
  { firstFailedAt }: Pick<DeadLetter, "firstFailedAt">,
  days: number,
  now: Date,
): boolean => now.getTime() - firstFailedAt.getTime() <= days * DAY_MS;
