/**
 * The relay's receipts: which rows the broker has confirmed and routed. A receipt covers a whole batch, because updating each row
 * would cost MongoDB three times as much as inserting it (measured with 8.0).
 */
import type { Db, Timestamp } from "mongodb";
import { ownCollection } from "../mongo/own-collection.ts";

export const RECEIPTS = "outbox_receipts";

/** The events of a receipt for which a service was bound. */
export interface Expected {
  service: string;
  eventIds: string[];
}

export interface Receipt {
  _id: string;
  /** When the relay wrote it (server time). */
  at: Date;
  /** Lease epoch of that relay. */
  epoch: number;
  /** Ids of the rows. */
  rows: string[];
  /** Latest arrival among them. */
  upTo: Timestamp;
  /** A service is removed when the relay has checked that it got them. */
  expected?: Expected[];
}

/** @returns row id -> when it was last published; rows without a receipt are missing */
export async function publicationTimes(
  db: Db,
  ids: readonly string[],
): Promise<Map<string, Date>> {
  const receipts = ownCollection<Receipt>(db, RECEIPTS).find(
    { rows: { $in: [...ids] } },
    { projection: { at: 1, rows: 1 } },
  );
  const wanted = new Set(ids);
  const times = new Map<string, Date>();
  for await (const { at, rows } of receipts)
    for (const id of rows)
      if (wanted.has(id) && at > (times.get(id) ?? 0)) times.set(id, at);
  return times;
}
