/**
 * The rule of the outbox, first half. `tx.publish` sends nothing to RabbitMQ: it inserts the event as a row, in the transaction of
 * the change. So both are committed, or neither. `relay/row-publisher.ts` publishes the row afterwards.
 */
import type { Db } from "mongodb";
import type { EventMeta } from "../amqp/envelope.ts";
import type { Registry } from "../contracts/registry.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import type { Run } from "../mongo/run.ts";
import { rejectLossyValues } from "../util/values/losses.ts";
import { DELAYED, delayWakers, toDelayed } from "./delayed-events.ts";
import { type NewEvent, OUTBOX, type OutboxRow, outboxRow } from "./row.ts";

/** @returns the new eventId @throws if the event is invalid, which rolls the change back too */
export function writeEvent(open: OpenTransaction, event: NewEvent): string {
  const { service, now, cause, registry } = open;
  rejectLossyValues(event.payload, "JSON", `The payload of ${event.eventType}`);
  const row = outboxRow(event, service, now, cause, registry);
  const { dueAt } = event.options;
  if (dueAt && dueAt > now) writeDelayed(open, row, dueAt);
  else writeRow(open, row);
  return row.eventId;
}

export function writeRow(
  { run, db, hooks, onCommitted }: OpenTransaction,
  row: OutboxRow,
): void {
  // This adds the insert to the transaction's writes, which are sent before its commit.
  run.add(ownCollection(db, OUTBOX), { name: "insertOne", document: row });
  hooks.push(() => onCommitted?.(row));
}

/** An event for a later time waits in another collection, until a timer moves it into the outbox. */
function writeDelayed(
  { run, db, hooks }: OpenTransaction,
  row: OutboxRow,
  dueAt: Date,
): void {
  const document = toDelayed(row, dueAt);
  run.add(ownCollection(db, DELAYED), { name: "insertOne", document });
  hooks.push(() => delayWakers.get(db)?.(document.dueAt));
}

export interface OpenTransaction {
  run: Run;
  db: Db;
  service: string;
  registry: Registry;
  now: Date;
  cause: EventMeta;
  /** These run after the commit. */
  hooks: (() => void)[];
  onCommitted: ((row: OutboxRow) => void) | undefined;
}
