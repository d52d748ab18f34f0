/** Archives several messages of a dead-letter queue in one transaction. */

import type { ConsumeMessage } from "amqplib";
import type { ClientSession, Db } from "mongodb";
import { readEventMeta } from "../amqp/message.ts";
import type { Backbone } from "../backbone.ts";
import { blankBody, findPersonId } from "../contracts/personal.ts";
import type { Registry } from "../contracts/registry.ts";
import { INBOX, type InboxEntry } from "../idempotency/inbox.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import type { Run } from "../mongo/run.ts";
import { withTransaction } from "../mongo/with-transaction.ts";
import { wasErased } from "../outbox/erased-people.ts";
import { openTx } from "../outbox/tx.ts";
import { deriveEventMeta } from "../telemetry/propagation.ts";
import { archiveDecision } from "./archive.ts";
import { storedForm, writeChunks } from "./body.ts";
import { recordDropped } from "./closed.ts";
import { compareBody, listBodyHashes } from "./compare-body.ts";
import {
  type AuditEntry,
  DEAD_LETTER_AUDIT,
  DEAD_LETTERS,
  type DeadLetter,
  listKeys,
} from "./dead-letter.ts";
import { type Incoming, incomingOf, readable } from "./incoming.ts";

export interface Archive {
  backbone: Backbone;
  db: Db;
  service: string;
  /** Whether the handler of this type has `onDeadLetter`. */
  isCompensated?: ((eventType: string) => boolean) | undefined;
}

/** The kind of job that runs it. */
export const COMPENSATION = "onDeadLetter";

export interface ArchiveCounts {
  archived: number;
  reopened: number;
  dropped: number;
  known: number;
}

/**
 * Resolves after the majority commit. Repeating it with the same messages changes nothing.
 * @param plainBecause why they can't be stored in full; only their bytes and this reason are kept then
 */
export async function archiveBatch(
  archive: Archive,
  messages: readonly ConsumeMessage[],
  plainBecause?: string,
): Promise<ArchiveCounts> {
  const { backbone, db, service, isCompensated } = archive;
  const now = backbone.clock();
  const queue = backbone.settings.queues.main(service);
  const letters = messages.map((one) => {
    const whole = incomingOf(one, service, backbone.registry, now, queue);
    if (plainBecause === undefined) return whole;
    const message = `${whole.message} Kept without its properties: ${plainBecause}`;
    return { ...whole, properties: {}, message: message.slice(0, 500) };
  });
  const { counts, hooks } = await withTransaction(
    backbone.client,
    async (session, run) => {
      const counts: ArchiveCounts = { archived: 0, reopened: 0, dropped: 0, known: 0 };
      const hooks: (() => void)[] = [];
      // Sequential, because the batch may contain two copies of one event.
      for (const one of letters) {
        const letter = await withoutErased(db, session, one, backbone.registry, now);
        const { outcome, isNew } = await archiveOne(archive, session, letter, now);
        counts[outcome]++;
        if (isNew && isCompensated?.(one.eventType))
          hooks.push(await scheduleCompensation(archive, one, run));
      }
      return { counts, hooks };
    },
  );
  for (const hook of hooks) hook();
  return counts;
}

/** @returns what to call after the commit */
async function scheduleCompensation(
  { backbone, service }: Archive,
  letter: Incoming,
  run: Run,
): Promise<() => void> {
  const event = {
    eventId: letter.eventId,
    meta: readEventMeta(letter as unknown as ConsumeMessage),
  };
  const cause = deriveEventMeta(event, service, backbone.settings.metaKeys);
  const options = backbone.transactionOptions(service, cause);
  const { tx, committed } = openTx(options, run);
  await tx.schedule({ kind: COMPENSATION, key: letter.id, data: { id: letter.id } });
  return committed;
}

/** `isNew`: this body has failed for the first time, and nothing has compensated for the event. */
async function archiveOne(
  { db, backbone }: Archive,
  session: ClientSession,
  incoming: Incoming,
  now: Date,
): Promise<{ outcome: keyof ArchiveCounts; isNew?: boolean }> {
  const letters = ownCollection<DeadLetter>(db, DEAD_LETTERS);
  const existing = await letters.findOne({ _id: incoming.id }, { session });
  const keys = [{ ...incoming, replayedAs: [] }, ...(existing ? [existing] : [])].flatMap(
    listKeys,
  );
  const inbox = ownCollection<InboxEntry>(db, INBOX);
  const done = (await inbox.findOne({ _id: { $in: keys } }, { session })) !== null;
  const isCorrected =
    existing !== null && (await isCorrection(db, existing, incoming, backbone.registry));
  const decision = archiveDecision(
    existing,
    done,
    incoming,
    storedForm(incoming.content),
    now,
    isCorrected,
  );
  if (decision.kind === "drop") {
    if (existing?.status === "discarded" && !done)
      await recordDropped(db, existing, now, session);
    return { outcome: done ? "dropped" : "known" };
  }
  const { document, audit, kind } = decision;
  if (existing && isCorrected)
    document.earlierBodies = await listBodyHashes(db, existing);
  if (kind === "insert") await letters.insertOne(document, { session });
  else await letters.replaceOne({ _id: document._id }, document, { session });
  await writeChunks(db, session, document._id, incoming.content);
  await ownCollection<AuditEntry>(db, DEAD_LETTER_AUDIT).insertOne(audit, { session });
  return kind === "insert"
    ? { outcome: "archived", isNew: true }
    : { outcome: "reopened", isNew: isCorrected && !existing?.compensatedAt };
}

/** In doubt, a closed letter is opened again, and an open one keeps the operator's edit. */
async function isCorrection(
  db: Db,
  letter: DeadLetter,
  { content }: Incoming,
  registry: Registry,
): Promise<boolean> {
  const likeness = await compareBody(db, letter, content, registry);
  const isClosed = letter.status === "discarded" || letter.compensatedAt !== undefined;
  return likeness === "other" || (likeness === "unknown" && isClosed);
}

/** A copy may arrive after the person's account was deleted, or during the deletion. */
async function withoutErased(
  db: Db,
  session: ClientSession,
  incoming: Incoming,
  registry: Registry,
  now: Date,
): Promise<Incoming> {
  const { def } = registry.event(incoming.eventType) ?? {};
  const person = findPersonId(def, readable(incoming.content).payload);
  if (person === undefined || !(await wasErased(db, session, person, now)))
    return incoming;
  return {
    ...incoming,
    content: Buffer.from(blankBody(incoming.content.toString("utf8"), registry)),
  };
}
