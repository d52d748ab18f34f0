/** The state machine of dead letters, and the conditions for a replay. */
import { DAY_MS } from "../util/time/clock.ts";
import { namesOf } from "../util/values/tables.ts";
import type { DeadLetter, DeadLetterStatus } from "./dead-letter.ts";
import {
  DeadLetterStateError,
  InboxExpiredError,
  NotReplayableError,
  ReplayUnderWayError,
} from "./errors.ts";

export type Verb = "edit" | "replay" | "discard" | "restore";

const NEXT: Record<DeadLetterStatus, Partial<Record<Verb, DeadLetterStatus>>> = {
  open: { edit: "open", replay: "replaying", discard: "discarded" },
  // A copy is on its way, and any other step could conflict with its effect.
  replaying: {},
  discarded: { restore: "open" },
  resolved: {},
};

export const legalVerbs = (status: DeadLetterStatus): Verb[] => namesOf(NEXT[status]);

/** @throws DeadLetterStateError */
export function next(status: DeadLetterStatus, verb: Verb): DeadLetterStatus {
  const to = NEXT[status][verb];
  if (!to) throw new DeadLetterStateError(verb, status, legalVerbs(status));
  return to;
}

export type Verdict =
  | { ok: true; code: null; message: null }
  | { ok: false; code: string; message: string };

export interface ReplayCircumstances {
  /** Whether the consumer would accept this body. */
  contract: Verdict;
  inboxRetentionDays: number;
  /** The operator confirms what the inbox no longer shows, or that the current replay was lost. */
  force: boolean;
  newEventId: boolean;
  now: Date;
}

/**
 * With force, a lost replay (its queue was purged, for example) can be repeated. The event id stays the same, so the
 * inbox still prevents a second effect.
 * @throws DeadLetterStateError, ReplayUnderWayError, NotReplayableError, InboxExpiredError
 */
export function decideReplay(
  letter: DeadLetter,
  { contract, inboxRetentionDays, force, newEventId, now }: ReplayCircumstances,
): DeadLetterStatus {
  if (force && newEventId && letter.status === "replaying")
    throw new ReplayUnderWayError();
  const status =
    force && letter.status === "replaying"
      ? letter.status
      : next(letter.status, "replay");
  if (!contract.ok) throw new NotReplayableError(contract.code, contract.message);
  if (!force && !isWithinRetention(letter, inboxRetentionDays, now))
    throw new InboxExpiredError(letter.firstFailedAt, inboxRetentionDays);
  return status;
}

/** Whether the inbox still shows if the event was handled. */
export const isWithinRetention = (
  { firstFailedAt }: Pick<DeadLetter, "firstFailedAt">,
  days: number,
  now: Date,
): boolean => now.getTime() - firstFailedAt.getTime() <= days * DAY_MS;
