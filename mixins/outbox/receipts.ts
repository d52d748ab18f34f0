/**
 * Defines receipts, the documents in which the relay lists the outbox rows that RabbitMQ has confirmed and routed. One
 * receipt covers a whole batch, because updating each row would cost MongoDB three times as much as inserting the row
 * (measured with 8.0).
 */
import type { Db, Timestamp } from "mongodb";
import { libraryCollection } from "../base/mongo/library-collection.ts";

export const RECEIPTS = "outbox_receipts";

/**
 * The published events that one service should receive, because its queue was bound to their types. It is part of a
 * receipt, the relay's record of one published batch.
 */
export interface ExpectedDelivery {
  service: string;
  eventIds: string[];
}

export interface Receipt {
  _id: string;
  /**
   * When the relay wrote this receipt, its record of a published batch of outbox rows. The time comes from MongoDB's
   * clock.
   */
  at: Date;
  /** The epoch of the relay that wrote the receipt. The epoch increases whenever a relay takes over as the active one. */
  epoch: number;
  /** The ids of the published outbox rows. */
  rows: string[];
  /** The latest insertion time (`arrived`) among the receipt's rows. */
  upTo: Timestamp;
  /**
   * The services that should receive the events. The relay removes a service from this list after checking that the
   * service has got them.
   */
  expected?: ExpectedDelivery[];
}

/**
 * Returns a map from each outbox row's id to the time of its latest publication. The times come from receipts, the
 * relay's records of published batches. Rows that no receipt lists are not in the map.
 */
export async function readPublicationTimes(
  db: Db,
  ids: readonly string[],
): Promise<Map<string, Date>> {
  const receipts = libraryCollection<Receipt>(db, RECEIPTS).find(
    { rows: { $in: [...ids] } },
    { projection: { at: 1, rows: 1 } },
  );
  const requestedIds = new Set(ids);
  const times = new Map<string, Date>();
  for await (const { at, rows } of receipts)
    for (const id of rows)
      if (requestedIds.has(id) && at > (times.get(id) ?? 0)) times.set(id, at);
  return times;
}
