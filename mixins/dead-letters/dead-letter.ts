/** The documents of the dead-letter archive. Each service stores its dead letters in its own database. */
import type { Filter, UpdateFilter } from "mongodb";
import type { RefusalCode } from "../base/amqp/envelope.ts";
import { inboxKey } from "../idempotency/inbox.ts";

export const DEAD_LETTERS = "dead_letters";
/** The collection that records who did what to which dead letter. Entries are only appended. */
export const DEAD_LETTER_AUDIT = "dead_letter_audit";
/** The collection with the parts of bodies that are too large for one document. */
export const DEAD_LETTER_CHUNKS = "dead_letter_chunks";
/** The collection that records each failed attempt to handle an event, so that operators can see the errors. */
export const ATTEMPTS = "attempts";

export interface FailedAttempt {
  /** The number of the attempt within its retry cycle, starting at 1. */
  attempt: number;
  /** The number of the retry cycle. The first cycle is 1, and each replay of the dead letter starts the next. */
  episode: number;
  at: Date;
  code: string;
  message: string;
  /** The file, line and column of the application's code that threw the error. */
  place?: string;
}

/** The failed attempts of one consumer to handle one event. It is a document in the collection `attempts`. */
export interface AttemptsEntry {
  _id: string;
  consumer: string;
  eventId: string;
  eventType: string;
  /** When the event last failed or was postponed. The TTL index deletes the document based on this time. */
  at: Date;
  /** The same time as `at`, but taken from MongoDB's clock. */
  seenAt: Date;
  /** The ids of the people whose deletion erases the failures' messages. It is absent if there are none. */
  people?: string[];
  failures: FailedAttempt[];
}

/**
 * The status of a dead letter:
 * - `open`: it waits for an operator, who can replay or discard it.
 * - `replaying`: its event was sent again. It becomes `resolved` if the handler succeeds, and `open` if it fails
 *   again.
 * - `discarded`: an operator has given up the event. Restoring the dead letter makes it `open` again.
 * - `resolved`: the consumer has handled the event. This status is final.
 *
 * A successful handler does not update the dead letter. It only adds an entry to the inbox, the collection of handled
 * events. So `resolved` is set from the inbox before dead letters are read or changed, and also regularly, before the
 * inbox entry expires.
 */
export type DeadLetterStatus = "open" | "replaying" | "resolved" | "discarded";

export interface DeadLetter {
  /**
   * `{consumer}:{eventId}`, or `{consumer}:sha256-{hash of the body}` if the message has no readable event id. It can
   * be used in a URL's path.
   */
  _id: string;
  consumer: string;
  /** The event id of the original message, or null if it had none. Operators can't edit it. */
  eventId: string | null;
  /**
   * Further event ids under which this dead letter's event is sent. An id is added when an operator replays it with the
   * option `newEventId`, or edits a body that had no readable event id.
   */
  replayedAs: string[];
  eventType: string;
  /**
   * Why the event failed: the code of the handler's error or of the message's rejection, a reason from RabbitMQ such as
   * `delivery_limit` or `maxlen`, or `unknown`.
   */
  code: RefusalCode | "delivery_limit" | "unknown" | (string & {});
  message: string;
  /** The file, line and column of the application's code that threw the error. */
  place?: string | null;
  /** When the handler's `onDeadLetter` function ran successfully for this dead letter. */
  compensatedAt?: Date;
  /**
   * Identifies the cause, so that dead letters can be grouped by it. For example:
   * `shipping|HANDLER_TIMEOUT|order.placed`.
   */
  fingerprint: string;
  /**
   * The message's body, which a replay sends. It is text, or base64 if it is not valid UTF-8. It is empty if the body
   * is stored in chunks.
   */
  body: string;
  bodyEncoding: "utf8" | "base64" | "chunks";
  bytes: number;
  edited: boolean;
  /**
   * The hashes of the bodies that this dead letter had before an operator edited it, or before the sender published a
   * corrected event. With them, the consumer recognises a late copy of an old body. Erasing personal data empties the
   * list.
   */
  earlierBodies?: string[];
  /** The message's AMQP properties and headers, converted to plain JSON. */
  properties: Record<string, unknown>;
  attempts: number;
  /**
   * The number of the retry cycle that has failed, or that is running during a replay. The first cycle is 1, and each
   * replay starts the next.
   */
  episode: number;
  firstFailedAt: Date;
  deadAt: Date;
  status: DeadLetterStatus;
  /** The operator's reason for discarding the dead letter. */
  reason: string | null;
  /** The id of the last bulk operation that has changed the dead letter, if any. */
  operationId?: string;
  /**
   * Increases with every change by an operator or the archiver. It is used for optimistic concurrency, so that two
   * operators can't both replay the dead letter.
   */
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
  /**
   * A duplicate of the event was dropped, because the dead letter had been discarded or its `onDeadLetter` function had
   * run. This is the only kind of audit entry for which the dead letter itself doesn't change.
   */
  | "dropped";

export interface AuditEntry {
  /** A UUIDv7. It sorts by time, so the audit entries of several services can be merged in order. */
  _id: string;
  deadLetterId: string;
  consumer: string;
  eventId: string | null;
  step: DeadLetterStep;
  at: Date;
  /** Who acted: a user's id, `operator:<account>` for the REPL, or `system:<service>` for an automatic change. */
  actorId: string;
  /**
   * The details of the change, such as the changed fields of an edit, the outbox row's id of a replay, or the reason
   * for a discard. If the change was part of a bulk operation, it also has the operation's id.
   */
  detail: Record<string, unknown>;
}

export const buildFingerprint = (
  consumer: string,
  code: string,
  eventType: string,
): string => `${consumer}|${code}|${eventType}`;

export const buildDeadLetterId = (consumer: string, eventId: string): string =>
  `${consumer}:${eventId}`;

/**
 * Returns the keys under which the dead letter's event is recorded in the collections `inbox` (handled events) and
 * `attempts` (failed attempts). There is one key for the original event id, and one for each id in `replayedAs`.
 */
export const listInboxKeys = ({
  consumer,
  eventId,
  replayedAs,
}: Pick<DeadLetter, "consumer" | "eventId" | "replayedAs">): string[] =>
  [...new Set([eventId, ...replayedAs])].flatMap((id) =>
    id ? inboxKey(consumer, id) : [],
  );

/**
 * Returns the service that a dead letter's id names, such as `shipping` for `shipping:01b9f3a2-…`. Returns undefined if
 * the id is malformed.
 */
export const parseConsumer = (id: string): string | undefined =>
  /^([a-z][\w-]*):[0-9a-z-]+$/i.exec(id)?.[1];

/** Returns the filter and the update that erase the error messages of a dead letter's attempts. They may quote its event. */
export const buildAttemptsErasure = (
  deadLetter: Parameters<typeof listInboxKeys>[0],
): [Filter<AttemptsEntry>, UpdateFilter<AttemptsEntry>] => [
  { _id: { $in: listInboxKeys(deadLetter) }, "failures.0": { $exists: true } },
  { $set: { "failures.$[].message": "" } },
];
