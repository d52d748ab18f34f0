/** Errors of steps on dead letters. */
import { at, conflict, invalid, notFound } from "../util/errors/errors.ts";
import type { DeadLetterStatus } from "./dead-letter.ts";

export const DeadLetterNotFoundError = notFound(
  "DEAD_LETTER_NOT_FOUND",
  (id: string) => `The dead letter ${id} was not found.`,
);

export const DeadLetterStateError = conflict(
  "DEAD_LETTER_STATE",
  (verb: string, status: DeadLetterStatus, legal: readonly string[]) =>
    `A dead letter that is ${STATUS_TEXT[status]} can't be ${PAST[verb] ?? verb}. ${legalText(status, legal)}`,
  (_, status, legal) => ({ status, legal }),
);

const legalText = (status: DeadLetterStatus, legal: readonly string[]): string =>
  legal.length > 0 ? `Allowed steps: ${legal.join(", ")}.` : (NOTHING[status] ?? "");

const NOTHING: Partial<Record<DeadLetterStatus, string>> = {
  replaying:
    "Wait for its result. If the copy is known to be lost, replay it with force.",
  resolved: "No further steps are possible.",
};
const PAST: Record<string, string> = {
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

/** The inbox entry that prevents a second effect may have expired. */
export const InboxExpiredError = conflict(
  "DEAD_LETTER_TOO_OLD",
  (firstFailedAt: Date, days: number) =>
    `It first failed at ${firstFailedAt.toISOString()}, more than ${days} days ago. The inbox no longer shows ` +
    "whether the event was handled since then. Check this yourself, then replay it with force.",
  (firstFailedAt, days) => ({ firstFailedAt, inboxRetentionDays: days }),
);

/** The replay would fail immediately. */
export const NotReplayableError = invalid(
  "DEAD_LETTER_NOT_REPLAYABLE",
  (code: string, message: string) =>
    `The consumer would refuse it again (${code}: ${message}). Edit it first.`,
  (code, message) => ({ verdict: { code, message } }),
);

/** The change breaks the contract, or affects fields that can't be edited. */
export const EditRefusedError = invalid(
  "DEAD_LETTER_EDIT_REFUSED",
  (message: string, _path?: string) => message,
  (message, path = "/payload") => at(path, message),
);

/** The first copy may still take effect, so another one must have the same id. */
export const ReplayUnderWayError = conflict(
  "DEAD_LETTER_REPLAYING",
  "It is already being replayed. With force it can be sent again with the same eventId, but not with a new one, because both could take effect.",
);

/** A bulk operation replays a selected letter only if nobody else has done so. */
export const SentMeanwhileError = conflict(
  "DEAD_LETTER_SENT_MEANWHILE",
  "It has been replayed since it was selected, and has failed again. Select it again to replay it once more.",
);
/** The event has not run. Its dead letter is open again, with the new body. */
export const EventClosedError = conflict(
  "DEAD_LETTER_CLOSED",
  "The event has arrived with another body, after its dead letter was compensated, or changed and discarded; remedy: replay the letter if this body shall take effect.",
);
