/** The errors of the actions on dead letters. */
import { at, conflict, invalid, notFound } from "../base/util/errors/errors.ts";
import type { DeadLetterStatus } from "./dead-letter.ts";

export const DeadLetterNotFoundError = notFound(
  "DEAD_LETTER_NOT_FOUND",
  (id: string) => `The dead letter ${id} was not found.`,
);

export const DeadLetterStateError = conflict(
  "DEAD_LETTER_STATE",
  (verb: string, status: DeadLetterStatus, allowedVerbs: readonly string[]) =>
    `A dead letter that is ${STATUS_TEXT[status]} can't be ${PAST_TENSES[verb] ?? verb}. ${describeAllowedVerbs(status, allowedVerbs)}`,
  (_, status, allowedVerbs) => ({ status, legal: allowedVerbs }),
);

const describeAllowedVerbs = (
  status: DeadLetterStatus,
  allowedVerbs: readonly string[],
): string =>
  allowedVerbs.length > 0
    ? `Allowed steps: ${allowedVerbs.join(", ")}.`
    : (NO_VERB_HINTS[status] ?? "");

const NO_VERB_HINTS: Partial<Record<DeadLetterStatus, string>> = {
  replaying:
    "Wait for its result. If the copy is known to be lost, replay it with force.",
  resolved: "No further steps are possible.",
};
const PAST_TENSES: Record<string, string> = {
  edit: "edited",
  replay: "replayed",
  discard: "discarded",
  restore: "restored",
};
const STATUS_TEXT: Record<DeadLetterStatus, string> = {
  open: "open",
  replaying: "being replayed (the result is not known yet)",
  resolved: "resolved (the consumer has handled the event)",
  discarded: "discarded",
};

/**
 * The dead letter is too old to be replayed safely. The inbox, which records the handled events, keeps its entries only
 * for a limited time. If the event was handled and its entry has expired, a replay would make it take effect twice.
 */
export const InboxExpiredError = conflict(
  "DEAD_LETTER_TOO_OLD",
  (firstFailedAt: Date, days: number) =>
    `It first failed at ${firstFailedAt.toISOString()}, more than ${days} days ago. The inbox no longer shows ` +
    "whether the event was handled since then. Check this yourself, then replay it with force.",
  (firstFailedAt, days) => ({ firstFailedAt, inboxRetentionDays: days }),
);

/** The handler's `onDeadLetter` function has already undone the earlier steps, which a replay would not redo. */
export const CompensatedError = conflict(
  "DEAD_LETTER_COMPENSATED",
  (compensatedAt: Date) =>
    `Its onDeadLetter function compensated it at ${compensatedAt.toISOString()}, and a replay does not undo that. ` +
    "Should the handler still run? Then replay it with force.",
  (compensatedAt) => ({ compensatedAt }),
);

/** The body is not a valid event, so the consumer would reject the replay immediately. */
export const NotReplayableError = invalid(
  "DEAD_LETTER_NOT_REPLAYABLE",
  (code: string, message: string) =>
    `The consumer would refuse it again (${code}: ${message}). Edit it first.`,
  (code, message) => ({ verdict: { code, message } }),
);

/** The edited event does not match its schema, or the edit changes a field that must stay the same. */
export const EditRefusedError = invalid(
  "DEAD_LETTER_EDIT_REFUSED",
  (message: string, _path?: string) => message,
  (message, path = "/payload") => at(path, message),
);

/**
 * A dead letter that is being replayed can't be sent again under a new event id, because both messages could take
 * effect.
 */
export const ReplayUnderWayError = conflict(
  "DEAD_LETTER_REPLAYING",
  "It is already being replayed. With force it can be sent again with the same eventId, but not with a new one, because both could take effect.",
);

/** A bulk replay skips a dead letter with this error if somebody else has replayed it since it was selected. */
export const SentMeanwhileError = conflict(
  "DEAD_LETTER_SENT_MEANWHILE",
  "It has been replayed since it was selected, and has failed again. Select it again to replay it once more.",
);
/**
 * A message was not handled, because an event with the same id has already been given up: its dead letter was
 * discarded, or its `onDeadLetter` function has run. The dead letter is opened again with this message's body, so that
 * an operator can decide.
 */
export const EventClosedError = conflict(
  "DEAD_LETTER_CLOSED",
  "The event has arrived with another body, after its dead letter was compensated, or changed and discarded; remedy: replay the letter if this body shall take effect.",
);
