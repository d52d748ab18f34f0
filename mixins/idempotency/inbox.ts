/**
 * The inbox has one entry per consumer and event, written in the same transaction as the handler's effects. A second
 * delivery gets a duplicate-key error and does nothing. Of two simultaneous deliveries, the second waits for the first
 * (WriteConflict, which the runner tries again).
 */
import type { Db, Filter } from "mongodb";
import { ownCollection, ownName } from "../mongo/own-collection.ts";
import type { Run } from "../mongo/run.ts";
import { isDuplicateKey } from "../util/errors/failure.ts";

export const INBOX = "inbox";

export interface InboxEntry {
  /** `{consumer}/{eventId}` */
  _id: string;
  consumer: string;
  eventId: string;
  eventType: string;
  at: Date;
  /** The attempt that succeeded, 1 to 6. */
  attempt: number;
  episode: number;
  /** `ignored`: a binding matched, but no handler has run. */
  result: "handled" | "ignored";
  /**
   * Why it was ignored. `condition`: by the handler's `when`. `in no outbox`: there was no handler, and the relay can't
   * send it again. Nodes of 1.0.0 give no reason.
   */
  reason?: "condition" | "no handler" | "in no outbox" | null;
}

/** Entries of events that no handler has decided on. */
export const SKIPPED: Filter<InboxEntry> = {
  result: "ignored",
  reason: { $ne: "condition" },
};
/** Those of them that the relay may be able to send again. */
export const RECOVERABLE: Filter<InboxEntry> = {
  result: "ignored",
  reason: { $in: [null, "no handler"] },
};

export const inboxKey = (consumer: string, eventId: string): string =>
  `${consumer}/${eventId}`;

/** Sending them fails with a duplicate key if an event was already handled. */
export function claim(db: Db, run: Run, entries: InboxEntry[]): void {
  const inbox = ownCollection(db, INBOX);
  for (const document of entries) run.add(inbox, { name: "insertOne", document });
}

/**
 * Returns the events that were already handled, as a majority knows it. The duplicate-key error alone does not say that:
 * if the primary dies, it may take the other transaction with it, and nobody would handle the event again.
 * @param wanted those that the caller has a handler for. They are not done if another node has skipped them meanwhile
 */
export async function doneOf(
  db: Db,
  consumer: string,
  eventIds: readonly string[],
  wanted: readonly string[] = [],
): Promise<Set<string>> {
  const keys = eventIds.map((eventId) => inboxKey(consumer, eventId));
  const entries = await ownCollection<InboxEntry>(db, INBOX)
    .find(
      { _id: { $in: keys }, $nor: [{ ...SKIPPED, eventId: { $in: wanted } }] },
      { projection: { eventId: 1 } },
    )
    .toArray();
  return new Set(entries.map(({ eventId }) => eventId));
}

/** True only for duplicate keys of the inbox, not of other collections. */
export const isAlreadyDone = (error: unknown, db: Db): boolean =>
  isDuplicateKey(error) &&
  error.message.includes(`${db.databaseName}.${ownName(db, INBOX)} `);
