/**
 * Defines how events with a future `dueAt` are stored. They wait in a separate collection, and a node of their service
 * moves them into the outbox when they are due. So the relay needs no support for delays.
 */
import type { Db } from "mongodb";
import type { OutboxRow } from "./row.ts";

export const DELAYED_EVENTS = "outbox_delayed";

export interface DelayedRow {
  /**
   * The id has the form `{dueAt}/{eventId}`, so it sorts by due time. The collection therefore needs no other index,
   * and is created only when it is first used.
   */
  _id: string;
  dueAt: Date;
  row: OutboxRow;
}

export const toDelayedRow = (row: OutboxRow, dueAt: Date): DelayedRow => ({
  _id: `${dueAt.toISOString()}/${row._id}`,
  dueAt: new Date(dueAt),
  row,
});

/**
 * For each service, the function that tells its timer on this node of a new delayed event. Every service has its own
 * `Db` object, which serves as the key.
 */
export const delayedEventListeners = new WeakMap<Db, (dueAt: Date) => void>();
