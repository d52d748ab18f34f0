/**
 * The first half of the outbox pattern. `tx.publish` sends nothing to RabbitMQ, but inserts the event as a row in the
 * same transaction as the application's changes. So either both are committed, or neither is. `relay/row-publisher.ts`
 * publishes the row afterwards.
 */
import type { Db } from "mongodb";
import type { EventMeta } from "../base/amqp/envelope.ts";
import type { Registry } from "../base/contracts/registry.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import type { CallbackRun } from "../base/mongo/run.ts";
import { rejectLossyValues } from "../base/util/values/lossy-values.ts";
import { DELAYED_EVENTS, delayedEventListeners, toDelayedRow } from "./delayed-events.ts";
import { buildOutboxRow, type NewEvent, OUTBOX, type OutboxRow } from "./row.ts";

/**
 * Adds an event to the transaction, and returns the event's id.
 * @throws if the event is invalid. Unless the caller catches the error, the transaction is rolled back
 */
export function writeEvent(context: TransactionContext, event: NewEvent): string {
  const { service, now, cause, registry } = context;
  rejectLossyValues(event.payload, "JSON", `The payload of ${event.eventType}`);
  const row = buildOutboxRow(event, service, now, cause, registry);
  const { dueAt } = event.options;
  if (dueAt && dueAt > now) writeDelayed(context, row, dueAt);
  else writeRow(context, row);
  return row.eventId;
}

export function writeRow(
  { run, db, hooks, onCommitted }: TransactionContext,
  row: OutboxRow,
): void {
  // The insert is buffered, and is sent with the transaction's other writes before the commit.
  run.add(libraryCollection(db, OUTBOX), { name: "insertOne", document: row });
  hooks.push(() => onCommitted?.(row));
}

/** Stores an event with a future `dueAt` in a separate collection. A timer moves it into the outbox when it is due. */
function writeDelayed(
  { run, db, hooks }: TransactionContext,
  row: OutboxRow,
  dueAt: Date,
): void {
  const document = toDelayedRow(row, dueAt);
  run.add(libraryCollection(db, DELAYED_EVENTS), { name: "insertOne", document });
  hooks.push(() => delayedEventListeners.get(db)?.(document.dueAt));
}

export interface TransactionContext {
  run: CallbackRun;
  db: Db;
  service: string;
  registry: Registry;
  now: Date;
  cause: EventMeta;
  /** The functions to call after the commit. */
  hooks: (() => void)[];
  onCommitted: ((row: OutboxRow) => void) | undefined;
}
