/** Documents of the dead-letter archive, stored in the database of the owning service. */
import type { RefusalCode } from "../amqp/envelope.ts";
import { inboxKey } from "../idempotency/inbox.ts";

export const DEAD_LETTERS = "dead_letters";
/** Append-only record of who did what to which dead letter. */
export const DEAD_LETTER_AUDIT = "dead_letter_audit";
/** Parts of bodies that are too large for one document. */
export const DEAD_LETTER_CHUNKS = "dead_letter_chunks";
/** Failed attempts, kept for the history of an event. */
export const ATTEMPTS = "attempts";

export interface FailedAttempt {
  /** Number of the attempt within its retry cycle, from 1. */
  attempt: number;
  episode: number;
  at: Date;
  code: string;
  message: string;
  /** File, line and column in the program. */
  place?: string;
}

/** One document per consumer and event in the collection `attempts`. */
export interface AttemptsEntry {
  _id: string;
  consumer: string;
  eventId: string;
  eventType: string;
  /** Time of the latest failure or wait, used by the TTL index. */
  at: Date;
  /** The same by MongoDB's clock. Absent in entries of earlier releases. */
  seenAt?: Date;
  failures: FailedAttempt[];
}

/**
 * open -> replaying (sent again) -> resolved (handled, according to the inbox), or open again (failed again). open ->
 * discarded -> open (restored). `resolved` is final.
 *
 * A successful replay only writes the consumer's inbox entry and does not update the archive. Every read and every step
 * therefore checks the inbox first (resolve.ts), and a sweep stores the result before the inbox entry expires. An event
 * is always either handled, dead or discarded.
 */
export type DeadLetterStatus = "open" | "replaying" | "resolved" | "discarded";

export interface DeadLetter {
  /** `{consumer}:{eventId}`, or `{consumer}:sha256-{hex}` if the event id is not readable. Safe in URL paths. */
  _id: string;
  consumer: string;
  /** From the original message, or null if it had none. Can't be edited. */
  eventId: string | null;
  /** Other event ids used for replays, because the operator asked for a new one or repaired the envelope. */
  replayedAs: string[];
  eventType: string;
  /** The code of a refusal or error, RabbitMQ's reason such as `delivery_limit` or `maxlen`, or `unknown`. */
  code: RefusalCode | "delivery_limit" | "unknown" | (string & {});
  message: string;
  /** Where in the program the error arose. */
  place?: string | null;
  /** When the handler's `onDeadLetter` took effect. */
  compensatedAt?: Date;
  /** consumer + code + event type. Groups dead letters by cause. */
  fingerprint: string;
  /** The body for a replay: text, or base64 if it is not UTF-8. Empty if it is stored in chunks. */
  body: string;
  bodyEncoding: "utf8" | "base64" | "chunks";
  bytes: number;
  edited: boolean;
  /** Hashes of the bodies that an edit or another arrival has replaced. An erasure empties it. */
  earlierBodies?: string[];
  /** AMQP properties and headers as received, converted to plain JSON. */
  properties: Record<string, unknown>;
  attempts: number;
  /** The current retry cycle while replaying, otherwise the one that failed. */
  episode: number;
  firstFailedAt: Date;
  deadAt: Date;
  status: DeadLetterStatus;
  /** Reason for discarding it. */
  reason: string | null;
  /** The bulk operation that last changed it, if any. */
  operationId?: string;
  /** For optimistic concurrency: prevents two operators from replaying it twice. */
  version: number;
  createdAt: Date;
  updatedAt: Date;
}

export interface DeadLetterChunk {
  _id: string;
  deadLetterId: string;
  index: number;
  data: Buffer;
}

export type DeadLetterStep =
  | "archived"
  | "edited"
  | "replayed"
  | "resolved"
  | "discarded"
  | "restored"
  /** A copy of its event has arrived after the letter was closed. It is the only step that changes nothing. */
  | "dropped";

export interface AuditEntry {
  /** UUIDv7, which orders the steps across services. */
  _id: string;
  deadLetterId: string;
  consumer: string;
  eventId: string | null;
  step: DeadLetterStep;
  at: Date;
  /** A user's id, `operator:<account>` (REPL) or `system:<service>`. */
  actorId: string;
  /**
   * For edits: JSON-pointer changes. For replays: id of the outbox row. For discards: the reason. For bulk operations:
   * their id.
   */
  detail: Record<string, unknown>;
}

export const fingerprintOf = (
  consumer: string,
  code: string,
  eventType: string,
): string => `${consumer}|${code}|${eventType}`;

export const deadLetterId = (consumer: string, eventId: string): string =>
  `${consumer}:${eventId}`;

/** The keys in `inbox` and `attempts` of all event ids that a letter has had. */
export const listKeys = ({
  consumer,
  eventId,
  replayedAs,
}: Pick<DeadLetter, "consumer" | "eventId" | "replayedAs">): string[] =>
  [...new Set([eventId, ...replayedAs])].flatMap((id) =>
    id ? inboxKey(consumer, id) : [],
  );

/** Finds the owner of a dead letter by its id. undefined: the id is invalid. */
export const consumerOf = (id: string): string | undefined =>
  /^([a-z][\w-]*):[0-9a-z-]+$/i.exec(id)?.[1];
