/**
 * Stores several messages from a dead-letter queue in the archive (the collection `dead_letters`), in one transaction.
 */

import type { ConsumeMessage } from "amqplib";
import type { ClientSession, Db } from "mongodb";
import { readEventMeta } from "../amqp/message.ts";
import type { Backbone } from "../backbone.ts";
import { blankBody, findPersonId } from "../contracts/personal.ts";
import type { Registry } from "../contracts/registry.ts";
import { INBOX, type InboxEntry } from "../idempotency/inbox.ts";
import { libraryCollection } from "../mongo/library-collection.ts";
import type { CallbackRun } from "../mongo/run.ts";
import { withTransaction } from "../mongo/with-transaction.ts";
import { checkErasedInTransaction } from "../outbox/erased-people.ts";
import { openTx } from "../outbox/tx.ts";
import { deriveEventMeta } from "../telemetry/propagation.ts";
import { decideArchiving } from "./archive-decision.ts";
import { toStoredBody, writeChunks } from "./body.ts";
import { recordDropped } from "./closed.ts";
import { compareBody, listBodyHashes } from "./compare-body.ts";
import {
  type AuditEntry,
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

/** What the functions of this folder need to work on one service's archive of dead letters. */
export interface Archive {
  backbone: Backbone;
  db: Db;
  service: string;
  /** Returns whether the handler of this event type has an `onDeadLetter` function, which compensates for the failure. */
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
  const { backbone, db, service, isCompensated } = archive;
  const now = backbone.clock();
  const queue = backbone.settings.queues.main(service);
  const incomingMessages = messages.map((amqpMessage) => {
    const incoming = parseIncoming(amqpMessage, service, backbone.registry, now, queue);
    if (omitPropertiesReason === undefined) return incoming;
    const message = `${incoming.message} Kept without its properties: ${omitPropertiesReason}`;
    return { ...incoming, properties: {}, message: message.slice(0, 500) };
  });
  const { counts, hooks: afterCommitHooks } = await withTransaction(
    backbone.client,
    async (session, run) => {
      const counts: ArchiveCounts = { archived: 0, reopened: 0, dropped: 0, known: 0 };
      const afterCommitHooks: (() => void)[] = [];
      // The messages are stored one after the other, because the batch may contain two copies of the same event.
      for (const incoming of incomingMessages) {
        const redacted = await redactIfErased(
          db,
          session,
          incoming,
          backbone.registry,
          now,
        );
        const { outcome, isNew } = await archiveOne(archive, session, redacted, now);
        counts[outcome]++;
        if (isNew && isCompensated?.(incoming.eventType))
          afterCommitHooks.push(await scheduleCompensation(archive, incoming, run));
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
async function scheduleCompensation(
  { backbone, service }: Archive,
  incoming: IncomingDeadLetter,
  run: CallbackRun,
): Promise<() => void> {
  const event = {
    eventId: incoming.eventId,
    meta: readEventMeta(incoming as unknown as ConsumeMessage),
  };
  const cause = deriveEventMeta(event, service, backbone.settings.metaKeys);
  const options = backbone.transactionOptions(service, cause);
  const { tx, runCommitHooks } = openTx(options, run);
  await tx.schedule({
    kind: COMPENSATION_JOB,
    key: incoming.id,
    data: { id: incoming.id },
  });
  return runCommitHooks;
}

/**
 * Stores one message, or drops it as a duplicate. In the result, `isNew` is true if this body has failed for the first
 * time and no `onDeadLetter` function has run for the event yet.
 */
async function archiveOne(
  { db, backbone }: Archive,
  session: ClientSession,
  incoming: IncomingDeadLetter,
  now: Date,
): Promise<{ outcome: keyof ArchiveCounts; isNew?: boolean }> {
  const deadLetters = libraryCollection<DeadLetter>(db, DEAD_LETTERS);
  const existing = await deadLetters.findOne({ _id: incoming.id }, { session });
  const keys = [{ ...incoming, replayedAs: [] }, ...(existing ? [existing] : [])].flatMap(
    listInboxKeys,
  );
  const inbox = libraryCollection<InboxEntry>(db, INBOX);
  const isHandled = (await inbox.findOne({ _id: { $in: keys } }, { session })) !== null;
  const isCorrected =
    existing !== null && (await isCorrection(db, existing, incoming, backbone.registry));
  const decision = decideArchiving(
    existing,
    isHandled,
    incoming,
    toStoredBody(incoming.content),
    now,
    isCorrected,
  );
  if (decision.kind === "drop") {
    if (existing?.status === "discarded" && !isHandled)
      await recordDropped(db, existing, now, session);
    return { outcome: isHandled ? "dropped" : "known" };
  }
  const { document, audit, kind } = decision;
  if (existing && isCorrected)
    document.earlierBodies = await listBodyHashes(db, existing);
  if (kind === "insert") await deadLetters.insertOne(document, { session });
  else await deadLetters.replaceOne({ _id: document._id }, document, { session });
  await writeChunks(db, session, document._id, incoming.content);
  await libraryCollection<AuditEntry>(db, DEAD_LETTER_AUDIT).insertOne(audit, {
    session,
  });
  return kind === "insert"
    ? { outcome: "archived", isNew: true }
    : { outcome: "reopened", isNew: isCorrected && !existing?.compensatedAt };
}

/**
 * Returns whether the incoming message is a correction: an event with the dead letter's id, but a different body.
 * Sometimes the bodies can't be compared, because the original body is lost. The message then counts as a correction
 * only if the dead letter is discarded or compensated, which reopens it. An open dead letter keeps the operator's edit.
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
 * Removes the personal fields from the message's body if the person's data have been erased. This is needed because a
 * message may arrive during or after the deletion of the person's account.
 */
async function redactIfErased(
  db: Db,
  session: ClientSession,
  incoming: IncomingDeadLetter,
  registry: Registry,
  now: Date,
): Promise<IncomingDeadLetter> {
  const { def } = registry.event(incoming.eventType) ?? {};
  const personId = findPersonId(def, parseEnvelopeFields(incoming.content).payload);
  if (
    personId === undefined ||
    !(await checkErasedInTransaction(db, session, personId, now))
  )
    return incoming;
  return {
    ...incoming,
    content: Buffer.from(blankBody(incoming.content.toString("utf8"), registry)),
  };
}
