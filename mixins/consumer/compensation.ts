/**
 * `onDeadLetter`. The archiver schedules a job in the transaction that stores a new letter, and the hook runs in the transaction
 * that ends this job. So it takes effect once, and if it throws, it holds up neither the letter nor the queue.
 */
import type { ConsumeMessage } from "amqplib";
import { decode } from "../amqp/envelope.ts";
import { metaOf } from "../amqp/message.ts";
import { type Archive, COMPENSATION } from "../dead-letters/archive-batch.ts";
import { contentOf } from "../dead-letters/body.ts";
import { DEAD_LETTERS, type DeadLetter, listKeys } from "../dead-letters/dead-letter.ts";
import { INBOX } from "../idempotency/inbox.ts";
import type { AnyJobKind, JobTools } from "../jobs/job.ts";
import { completeKind } from "../jobs/kinds.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import type { Doc } from "../mongo/session-collection.ts";
import type { JobDoc } from "../outbox/job-row.ts";
import type { Tx } from "../outbox/tx.ts";
import { UnavailableError } from "../util/errors/errors.ts";
import { concerns, type Handlers, handlerFor } from "./handler.ts";

export const hasCompensation = (handlers: Handlers, eventType: string): boolean =>
  handlerFor(handlers, eventType)?.onDeadLetter !== undefined;

export const createCompensation = (
  archive: Archive,
  handlers: Handlers,
): AnyJobKind<never> =>
  completeKind({
    kind: COMPENSATION,
    run:
      async ({ data }: JobDoc<{ id: string }>, tools) =>
      (tx: Tx) =>
        compensate(archive, handlers, data.id, tx, tools),
  });

async function compensate(
  { backbone, db }: Archive,
  handlers: Handlers,
  id: string,
  tx: Tx,
  { store: _, signal: __, ...tools }: JobTools<never>,
): Promise<void> {
  const letters = ownCollection<DeadLetter>(tx, DEAD_LETTERS);
  const letter = await letters.findOne({ _id: id });
  if (!letter || letter.status === "resolved" || letter.compensatedAt) return;
  const keys = listKeys(letter);
  if ((await ownCollection(tx, INBOX).idsAmong(keys)).size > 0) return;
  if (letter.status === "replaying")
    throw new UnavailableError("A replay is on its way, and may succeed.");
  const meta = metaOf(
    letter as unknown as ConsumeMessage,
    backbone.registry.contracts.length > 0,
  );
  const decoded = decode(
    await contentOf(db, letter),
    meta,
    backbone.registry,
    () => true,
  );
  // A message that is no valid event has not reached a handler.
  if (!decoded.ok) return;
  const { event } = decoded;
  const handler = handlerFor(handlers, event.eventType);
  if (!handler?.onDeadLetter || !concerns(handler, event)) return;
  // This write also conflicts with a replay that begins now.
  await letters.updateOne({ _id: id }, { $set: { compensatedAt: tx.now } });
  // Inserting and deleting the inbox keys causes a write conflict with any transaction that is handling a copy of the event.
  const inbox = ownCollection<Doc>(tx, INBOX).later;
  inbox.insertMany(keys.map((_id) => ({ _id })));
  inbox.deleteMany({ _id: { $in: keys } });
  const { code, message, place } = letter;
  await handler.onDeadLetter(event, tx, {
    ...tools,
    error: { code, message, ...(place && { place }) },
  });
}
