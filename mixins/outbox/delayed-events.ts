/**
 * Events for a later time. They wait outside the outbox, and a node of their service moves them in when they are due. So
 * the relay of any release publishes them, and none does so early.
 */
import type { Db } from "mongodb";
import type { OutboxRow } from "./row.ts";

export const DELAYED = "outbox_delayed";

export interface DelayedRow {
  /** `{dueAt}/{eventId}`, so that the collection needs no index, and exists only where it is used. */
  _id: string;
  dueAt: Date;
  row: OutboxRow;
}

export const toDelayed = (row: OutboxRow, dueAt: Date): DelayedRow => ({
  _id: `${dueAt.toISOString()}/${row._id}`,
  dueAt: new Date(dueAt),
  row,
});

/** These functions tell a service's timer on this node of a new event. The key is the `Db` object, which no services share. */
export const delayWakers = new WeakMap<Db, (dueAt: Date) => void>();
