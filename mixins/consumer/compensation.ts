/**
 * Runs a handler's `onDeadLetter` hook as a background job. The job is scheduled in the transaction that stores the
 * dead letter, and the hook runs in the transaction that completes the job. So the hook takes effect once, and an error
 * in it delays neither the dead letter nor the queue.
 */

import type { ConsumeMessage } from "amqplib";
import { decode } from "../base/amqp/envelope.ts";
import { readEventMeta } from "../base/amqp/message.ts";
import type { ServiceTools } from "../base/contracts/tools.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import type { Doc } from "../base/mongo/session-collection.ts";
import { BackgroundRun } from "../base/telemetry/background-run.ts";
import { UnavailableError } from "../base/util/errors/errors.ts";
import { type Archive, COMPENSATION_JOB } from "../dead-letters/archive-batch.ts";
import { loadContent } from "../dead-letters/body.ts";
import {
  DEAD_LETTERS,
  type DeadLetter,
  listInboxKeys,
} from "../dead-letters/dead-letter.ts";
import { INBOX } from "../idempotency/inbox.ts";
import type { AnyJobKind } from "../jobs/job.ts";
import { validateAndComplete } from "../jobs/kinds.ts";
import type { JobDoc } from "../outbox/job-row.ts";
import type { Tx } from "../outbox/tx.ts";
import { acceptsEvent, copyForHandler, findHandler, type Handlers } from "./handler.ts";

export const hasOnDeadLetterHook = (handlers: Handlers, eventType: string): boolean =>
  findHandler(handlers, eventType)?.onDeadLetter !== undefined;

export const createCompensationJob = (
  archive: Archive,
  handlers: Handlers,
  tools: ServiceTools<never>,
): AnyJobKind<never> =>
  validateAndComplete({
    kind: COMPENSATION_JOB,
    run:
      async ({ data }: JobDoc<{ id: string }>) =>
      (tx: Tx) =>
        runOnDeadLetterHook(archive, handlers, data.id, tx, tools),
  });

async function runOnDeadLetterHook(
  { backbone, db }: Archive,
  handlers: Handlers,
  id: string,
  tx: Tx,
  tools: ServiceTools<never>,
): Promise<void> {
  const deadLetters = libraryCollection<DeadLetter>(tx, DEAD_LETTERS);
  const deadLetter = await deadLetters.findOne({ _id: id });
  if (!deadLetter || deadLetter.status === "resolved" || deadLetter.compensatedAt) return;
  const inboxKeys = listInboxKeys(deadLetter);
  if ((await libraryCollection(tx, INBOX).idsAmong(inboxKeys)).size > 0) return;
  if (deadLetter.status === "replaying")
    throw new UnavailableError("A replay is on its way, and may succeed.");
  const meta = readEventMeta(
    deadLetter as unknown as ConsumeMessage,
    backbone.registry.contracts.length > 0,
  );
  const decoded = decode(
    await loadContent(db, deadLetter),
    meta,
    backbone.registry,
    () => true,
  );
  // An invalid message never reached a handler, so its `onDeadLetter` hook is not called.
  if (!decoded.ok) return;
  const event = copyForHandler(decoded.event);
  const handler = findHandler(handlers, event.eventType);
  if (!handler?.onDeadLetter || !acceptsEvent(handler, event)) return;
  // Record that the `onDeadLetter` hook has run. If an operator replays the dead letter at the same moment, this update
  // causes a write conflict, so the hook and the replay can't both commit.
  await deadLetters.updateOne({ _id: id }, { $set: { compensatedAt: tx.now } });
  // Another transaction may be handling a copy of the event right now, and inserts the event's id into the inbox (the
  // record of handled events). Inserting and deleting the same id here causes a write conflict, so the handler and the
  // `onDeadLetter` hook can't both commit.
  const inbox = libraryCollection<Doc>(tx, INBOX).later;
  inbox.insertMany(inboxKeys.map((_id) => ({ _id })));
  inbox.deleteMany({ _id: { $in: inboxKeys } });
  const { code, message, place } = deadLetter;
  const error = { code, message, ...(place && { place }) };
  const run = new BackgroundRun(
    { service: tools.self, name: event.eventType, method: "onDeadLetter" },
    event.payload,
    tx.cause,
  );
  await run.execute(() =>
    handler.onDeadLetter?.(event, tx, run.createTools(tools, { error })),
  );
}
