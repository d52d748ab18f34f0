/**
 * The inbox records which events a consumer has handled. An entry is written in the same transaction as the handler's
 * changes, so a second delivery of the event gets a duplicate-key error and changes nothing. Of two simultaneous
 * deliveries, the second gets a write conflict, and is retried until the first has ended.
 */
import type { Db, Filter } from "mongodb";
import { libraryCollection, toPrefixedName } from "../base/mongo/library-collection.ts";
import type { CallbackRun } from "../base/mongo/run.ts";
import { isDuplicateKey } from "../base/util/errors/failure.ts";

export const INBOX = "inbox";

export interface InboxEntry {
  /** The id has the form `{consumer}/{eventId}`. */
  _id: string;
  consumer: string;
  eventId: string;
  eventType: string;
  at: Date;
  /** The number of the attempt that succeeded, counted from 1. By default, an event gets six attempts. */
  attempt: number;
  /**
   * The number of the retry cycle (episode) in which the event was handled. It starts at 1, and a new cycle begins when
   * an operator replays the event.
   */
  episode: number;
  /** `ignored` means that the event has reached the queue, but no handler has run for it. */
  result: "handled" | "ignored";
  /**
   * Why the event was ignored.
   * - `condition`: the handler's `when` has rejected the event.
   * - `no handler`: the node had no handler for the event's type.
   * - `in no outbox`: there was no handler, and the event can't be sent again, because no outbox has it.
   */
  reason?: "condition" | "no handler" | "in no outbox";
}

/**
 * Matches the inbox entries of events that were skipped because the node had no handler for them. Events that a
 * handler's `when` condition has rejected don't match.
 */
export const SKIPPED_FILTER: Filter<InboxEntry> = {
  result: "ignored",
  reason: { $ne: "condition" },
};
/** Matches the entries of skipped events that may still be in an outbox, so that the relay can send them again. */
export const RECOVERABLE_FILTER: Filter<InboxEntry> = {
  result: "ignored",
  reason: "no handler",
};

export const inboxKey = (consumer: string, eventId: string): string =>
  `${consumer}/${eventId}`;

/**
 * Records the events as processed, by adding their inbox entries to the transaction's buffered writes. If an event was
 * already processed, the transaction later fails with a duplicate key.
 */
export function addInboxEntries(db: Db, run: CallbackRun, entries: InboxEntry[]): void {
  const inbox = libraryCollection(db, INBOX);
  for (const document of entries) run.add(inbox, { name: "insertOne", document });
}

/**
 * Returns the ids of the given events that the consumer has already processed, according to a majority read of its
 * inbox. A duplicate-key error in the inbox is not enough proof: a failover may roll back the transaction that wrote
 * the entry, and the event would then be lost.
 * @param handleableIds the events for which the caller has a handler. If another node has skipped such an event for
 * lack of a handler, the event does not count as processed
 */
export async function findProcessedIds(
  db: Db,
  consumer: string,
  eventIds: readonly string[],
  handleableIds: readonly string[] = [],
): Promise<Set<string>> {
  const keys = eventIds.map((eventId) => inboxKey(consumer, eventId));
  const entries = await libraryCollection<InboxEntry>(db, INBOX)
    .find(
      {
        _id: { $in: keys },
        $nor: [{ ...SKIPPED_FILTER, eventId: { $in: handleableIds } }],
      },
      { projection: { eventId: 1 } },
    )
    .toArray();
  return new Set(entries.map(({ eventId }) => eventId));
}

/**
 * Whether the error is a duplicate key in the inbox, which means that the event was already processed. Other
 * collections don't count.
 */
export const isInboxDuplicate = (error: unknown, db: Db): boolean =>
  isDuplicateKey(error) &&
  error.message.includes(`${db.databaseName}.${toPrefixedName(db, INBOX)} `);
