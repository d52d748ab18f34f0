/**
 * Stores several messages from a dead-letter queue in the archive (the collection `dead_letters`), in one transaction.
 */

import type { ConsumeMessage } from "amqplib";
import type { ClientSession, Db } from "mongodb";
import type { Backbone } from "../backbone.ts";
import { readEventMeta } from "../base/amqp/message.ts";
import { HEADER } from "../base/amqp/names.ts";
import { blankBody, findStoredPersonIds } from "../base/contracts/personal.ts";
import type { Registry } from "../base/contracts/registry.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import type { CallbackRun } from "../base/mongo/run.ts";
import { withTransaction } from "../base/mongo/with-transaction.ts";
import { deriveEventMeta } from "../base/telemetry/propagation.ts";
import { INBOX, type InboxEntry } from "../idempotency/inbox.ts";
import { checkErasedInTransaction } from "../outbox/erased-people.ts";
import { openTx } from "../outbox/tx.ts";
import { decideArchiving } from "./archive-decision.ts";
import { toStoredBody, writeChunks } from "./body.ts";
import { recordDropped } from "./closed.ts";
import { compareBody, listBodyHashes } from "./compare-body.ts";
import {
  ATTEMPTS,
  type AttemptsEntry,
  type AuditEntry,
  buildAttemptsErasure,
  DEAD_LETTER_AUDIT,
  DEAD_LETTERS,
  type DeadLetter,
  listInboxKeys,
} from "./dead-letter.ts";
import {
  type IncomingDeadLetter,
  parseEnvelopeFields,
  parseIncoming,
} from "./incoming.ts";

/** The dependencies for reading and writing one service's stored dead letters (its archive). */
export interface Archive {
  backbone: Backbone;
  db: Db;
  service: string;
  /**
   * Returns whether the handler of this event type has an `onDeadLetter` function, which runs after the event has
   * failed permanently.
   */
  isCompensated?: ((eventType: string) => boolean) | undefined;
}

/** The type of the background job that runs a handler's `onDeadLetter` function. */
export const COMPENSATION_JOB = "onDeadLetter";

export interface ArchiveCounts {
  archived: number;
  reopened: number;
  /** Messages that were not stored, because the consumer has already handled their event. */
  dropped: number;
  /** Messages that were not stored, because the archive already has the same failure. */
  known: number;
}

/**
 * Stores the messages as dead letters, and resolves when a majority of MongoDB's servers has the commit. A second call
 * with the same messages stores no second dead letter.
 * @param omitPropertiesReason if given, the messages' AMQP properties are left out, and this text is stored as the
 * reason
 */
export async function archiveBatch(
  archive: Archive,
  messages: readonly ConsumeMessage[],
  omitPropertiesReason?: string,
): Promise<ArchiveCounts> {
  const { backbone, db, service, isCompensated: hasOnDeadLetter } = archive;
  const now = backbone.clock();
  const queue = backbone.settings.queues.main(service);
  const incomingMessages = messages.map((amqpMessage) => {
    const incomingDeadLetter = parseIncoming(
      amqpMessage,
      service,
      backbone.registry,
      now,
      queue,
    );
    if (omitPropertiesReason === undefined) return incomingDeadLetter;
    const message = `${incomingDeadLetter.message} Kept without its properties: ${omitPropertiesReason}`;
    return { ...incomingDeadLetter, properties: {}, message: message.slice(0, 500) };
  });
  const { counts, hooks: afterCommitHooks } = await withTransaction(
    backbone.client,
    async (session, run) => {
      const counts: ArchiveCounts = { archived: 0, reopened: 0, dropped: 0, known: 0 };
      const afterCommitHooks: (() => void)[] = [];
      // The messages are stored one after the other, because the batch may contain two copies of the same event.
      for (const incomingDeadLetter of incomingMessages) {
        const redactedDeadLetter = await redactIfErased(
          db,
          session,
          incomingDeadLetter,
          backbone.registry,
          now,
        );
        const { outcome, isNew } = await archiveOne(
          archive,
          session,
          redactedDeadLetter,
          now,
        );
        counts[outcome]++;
        if (isNew && hasOnDeadLetter?.(incomingDeadLetter.eventType))
          afterCommitHooks.push(
            await scheduleOnDeadLetterJob(archive, incomingDeadLetter, run),
          );
      }
      return { counts, hooks: afterCommitHooks };
    },
  );
  for (const hook of afterCommitHooks) hook();
  return counts;
}

/**
 * Schedules the job that runs the handler's `onDeadLetter` function for a new dead letter.
 * @returns a function that the caller must run after the commit
 */
async function scheduleOnDeadLetterJob(
  { backbone, service }: Archive,
  incomingDeadLetter: IncomingDeadLetter,
  run: CallbackRun,
): Promise<() => void> {
  const event = {
    eventId: incomingDeadLetter.eventId,
    meta: readEventMeta(incomingDeadLetter as unknown as ConsumeMessage),
  };
  const cause = deriveEventMeta(event, service, backbone.settings);
  const options = backbone.transactionOptions(service, cause);
  const { tx, runCommitHooks } = openTx(options, run);
  await tx.schedule({
    kind: COMPENSATION_JOB,
    key: incomingDeadLetter.id,
    data: { id: incomingDeadLetter.id },
  });
  return runCommitHooks;
}

/**
 * Stores one message as a dead letter, or drops it as a duplicate. In the result, `isNew` tells the caller to schedule
 * the handler's `onDeadLetter` function. It is true if this message body has failed for the first time, and that
 * function has not run for the event yet.
 */
async function archiveOne(
  { db, backbone }: Archive,
  session: ClientSession,
  incomingDeadLetter: IncomingDeadLetter,
  now: Date,
): Promise<{ outcome: keyof ArchiveCounts; isNew?: boolean }> {
  const deadLetters = libraryCollection<DeadLetter>(db, DEAD_LETTERS);
  const storedDeadLetter = await deadLetters.findOne(
    { _id: incomingDeadLetter.id },
    { session },
  );
  const keys = [
    { ...incomingDeadLetter, replayedAs: [] },
    ...(storedDeadLetter ? [storedDeadLetter] : []),
  ].flatMap(listInboxKeys);
  const inbox = libraryCollection<InboxEntry>(db, INBOX);
  const isHandled = (await inbox.findOne({ _id: { $in: keys } }, { session })) !== null;
  const isCorrected =
    storedDeadLetter !== null &&
    (await isCorrection(db, storedDeadLetter, incomingDeadLetter, backbone.registry));
  const decision = decideArchiving(
    storedDeadLetter,
    isHandled,
    incomingDeadLetter,
    toStoredBody(incomingDeadLetter.content),
    now,
    isCorrected,
  );
  if (decision.kind === "drop") {
    if (storedDeadLetter?.status === "discarded" && !isHandled)
      await recordDropped(db, storedDeadLetter, now, session);
    return { outcome: isHandled ? "dropped" : "known" };
  }
  const { document, audit, kind } = decision;
  if (storedDeadLetter && isCorrected)
    document.earlierBodies = await listBodyHashes(db, storedDeadLetter);
  if (kind === "insert") await deadLetters.insertOne(document, { session });
  else await deadLetters.replaceOne({ _id: document._id }, document, { session });
  await writeChunks(db, session, document._id, incomingDeadLetter.content);
  await libraryCollection<AuditEntry>(db, DEAD_LETTER_AUDIT).insertOne(audit, {
    session,
  });
  return kind === "insert"
    ? { outcome: "archived", isNew: true }
    : { outcome: "reopened", isNew: isCorrected && !storedDeadLetter?.compensatedAt };
}

/**
 * Returns whether the sender has published a corrected event: one with the same event id as the stored dead letter, but
 * a different body.
 *
 * If the original body is lost, the two can't be compared. The message then counts as a correction only if the dead
 * letter was discarded or its `onDeadLetter` function has run. So the message does not overwrite an operator's edit of
 * an open dead letter.
 */
async function isCorrection(
  db: Db,
  deadLetter: DeadLetter,
  { content }: IncomingDeadLetter,
  registry: Registry,
): Promise<boolean> {
  const comparison = await compareBody(db, deadLetter, content, registry);
  const isClosed =
    deadLetter.status === "discarded" || deadLetter.compensatedAt !== undefined;
  return comparison === "other" || (comparison === "unknown" && isClosed);
}

/**
 * Removes the personal fields and the error messages if the person's data have been erased. This is needed because a
 * message may arrive during or after the deletion of the person's account.
 */
async function redactIfErased(
  db: Db,
  session: ClientSession,
  incomingDeadLetter: IncomingDeadLetter,
  registry: Registry,
  now: Date,
): Promise<IncomingDeadLetter> {
  const event = registry.event(incomingDeadLetter.eventType);
  const { version, payload } = parseEnvelopeFields(incomingDeadLetter.content);
  let isErased = false;
  for (const personId of findStoredPersonIds(event, {
    version,
    payload: Object(payload),
  }))
    isErased ||= await checkErasedInTransaction(db, session, personId, now);
  if (!isErased) return incomingDeadLetter;
  await libraryCollection<AttemptsEntry>(db, ATTEMPTS).updateMany(
    ...buildAttemptsErasure({ ...incomingDeadLetter, replayedAs: [] }),
    { session },
  );
  const { properties } = incomingDeadLetter;
  const { [HEADER.errorMessage]: _, ...headers } = Object(properties.headers);
  return {
    ...incomingDeadLetter,
    message: "",
    properties: { ...properties, headers },
    content: Buffer.from(
      blankBody(incomingDeadLetter.content.toString("utf8"), registry),
    ),
  };
}
