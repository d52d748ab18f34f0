/** Archives several messages of a dead-letter queue in one transaction. */
import type { ConsumeMessage } from "amqplib";
import type { ClientSession, Db } from "mongodb";
import type { Backbone } from "../backbone.ts";
import { blankedBody, personIn } from "../contracts/personal.ts";
import type { Registry } from "../contracts/registry.ts";
import { INBOX, type InboxEntry, inboxKey } from "../idempotency/inbox.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { withTransaction } from "../mongo/transaction.ts";
import { wasErased } from "../outbox/erased-people.ts";
import { archiveDecision } from "./archive.ts";
import { storedForm, writeChunks } from "./body.ts";
import {
  type AuditEntry,
  DEAD_LETTER_AUDIT,
  DEAD_LETTERS,
  type DeadLetter,
} from "./dead-letter.ts";
import { type Incoming, incomingOf, readable } from "./incoming.ts";

export interface Archive {
  backbone: Backbone;
  db: Db;
  service: string;
}

export interface ArchiveCounts {
  archived: number;
  reopened: number;
  dropped: number;
  known: number;
}

/** Resolves after the majority commit. Repeating it with the same messages changes nothing. */
export async function archiveBatch(
  { backbone, db, service }: Archive,
  messages: readonly ConsumeMessage[],
): Promise<ArchiveCounts> {
  const now = backbone.clock();
  const incoming = messages.map((message) =>
    incomingOf(message, service, backbone.registry, now),
  );
  return withTransaction(backbone.client, async (session) => {
    const counts: ArchiveCounts = {
      archived: 0,
      reopened: 0,
      dropped: 0,
      known: 0,
    };
    // Sequential, because the batch may contain two copies of one event.
    for (const one of incoming)
      counts[
        await archiveOne(
          db,
          session,
          await withoutErased(db, session, one, backbone.registry, now),
          now,
        )
      ]++;
    return counts;
  });
}

/** Archives a letter that can't be stored in full: only its bytes and the reason. */
export async function archivePlain(
  { backbone, db, service }: Archive,
  message: ConsumeMessage,
  because: string,
): Promise<void> {
  const now = backbone.clock();
  const whole = incomingOf(message, service, backbone.registry, now);
  const plain = {
    ...whole,
    properties: {},
    message: `${whole.message} Kept without its properties: ${because}`.slice(0, 500),
  };
  await withTransaction(backbone.client, async (session) => {
    await archiveOne(
      db,
      session,
      await withoutErased(db, session, plain, backbone.registry, now),
      now,
    );
  });
}

async function archiveOne(
  db: Db,
  session: ClientSession,
  incoming: Incoming,
  now: Date,
): Promise<keyof ArchiveCounts> {
  const letters = ownCollection<DeadLetter>(db, DEAD_LETTERS);
  const existing = await letters.findOne({ _id: incoming.id }, { session });
  const done = await isDone(db, session, existing, incoming);
  const decision = archiveDecision(
    existing,
    done,
    incoming,
    storedForm(incoming.content),
    now,
  );
  if (decision.kind === "drop") return decision.because === "done" ? "dropped" : "known";
  const { document, audit, kind } = decision;
  if (kind === "insert") await letters.insertOne(document, { session });
  else await letters.replaceOne({ _id: document._id }, document, { session });
  await writeChunks(db, session, document._id, incoming.content);
  await ownCollection<AuditEntry>(db, DEAD_LETTER_AUDIT).insertOne(audit, { session });
  return kind === "insert" ? "archived" : "reopened";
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
  const person = personIn(def, readable(incoming.content).payload);
  if (person === undefined || !(await wasErased(db, session, person, now)))
    return incoming;
  return {
    ...incoming,
    content: Buffer.from(blankedBody(incoming.content.toString("utf8"), registry)),
  };
}

async function isDone(
  db: Db,
  session: ClientSession,
  existing: DeadLetter | null,
  incoming: Incoming,
): Promise<boolean> {
  const ids = [
    incoming.eventId,
    existing?.eventId,
    ...(existing?.replayedAs ?? []),
  ].filter((id) => typeof id === "string");
  if (ids.length === 0) return false;
  const keys = ids.map((id) => inboxKey(incoming.consumer, id));
  return (
    (await ownCollection<InboxEntry>(db, INBOX).findOne(
      { _id: { $in: keys } },
      { session, projection: { _id: 1 } },
    )) !== null
  );
}
