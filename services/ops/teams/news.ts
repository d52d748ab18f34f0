/** Reads `teams.q`: resolves the dead letters whose replay a team has handled, and erases deleted people from the archive. */
import { setTimeout as delay } from "node:timers/promises";
import type { ConsumeMessage } from "amqplib";
import type { Backbone, Logger } from "#backbone";
import { findErasedPersonId } from "#backbone/contracts";
import {
  DEAD_LETTERS,
  type DeadLetter,
  type Delivery,
  decode,
  EVENTS_EXCHANGE,
  findMisrouting,
  INBOX,
  type InboxEntry,
  inboxKey,
  parseEnvelopeFields,
  Subscription,
} from "#backbone/operations";
import { erasePerson, messageOfError } from "#backbone/support";
import { TEAMS_QUEUE } from "./team.ts";

const PREFETCH = 20;
/** Pause before a failed message returns to its queue, in milliseconds. After 1,000 deliveries, it goes to `parked.dlq`. */
const AGAIN_MS = 5_000;

export function followNews(backbone: Backbone, logger: Logger): Subscription {
  const take = async (delivery: Delivery): Promise<void> => {
    const { message } = delivery;
    try {
      if (message.fields.exchange === EVENTS_EXCHANGE) await erase(backbone, message);
      else await noteHandled(backbone, message);
      subscription.ack(delivery);
    } catch (error) {
      logger.warn(`${TEAMS_QUEUE}: ${messageOfError(error)}; trying again.`);
      await delay(AGAIN_MS, undefined, { ref: false });
      subscription.reject(delivery);
    }
  };
  const subscription = new Subscription({
    connection: backbone.consuming,
    // Only `npm run team` declares this queue.
    repair: async () => {},
    queue: TEAMS_QUEUE,
    logger,
    onDelivery: (delivery) => void take(delivery),
  });
  subscription.resume(PREFETCH);
  return subscription;
}

async function erase(
  { registry, store }: Backbone,
  { content, fields }: ConsumeMessage,
): Promise<void> {
  const decoded = decode(content, {}, registry);
  if (!decoded.ok || findMisrouting(decoded.event, fields)) return;
  const { eventType, payload } = decoded.event;
  const personId = findErasedPersonId(registry.event(eventType)?.def, payload);
  if (personId === undefined) return;
  await store("ops", { actorId: "system:ops" }).inTransaction((tx) =>
    erasePerson(tx as never, registry, personId),
  );
}

/** Writes the inbox entry by which the archive recognises a handled letter. */
async function noteHandled(
  { database, clock }: Backbone,
  { content, fields }: ConsumeMessage,
): Promise<void> {
  // Only the team itself can write to its exchange.
  const [consumer = ""] = fields.exchange.split(".");
  const { eventId } = parseEnvelopeFields(content);
  if (eventId === undefined) return;
  const db = database("ops");
  const letter = await db
    .collection<DeadLetter>(DEAD_LETTERS)
    .findOne(
      { consumer, $or: [{ eventId }, { replayedAs: eventId }] },
      { projection: { eventType: 1, episode: 1 } },
    );
  if (!letter) return;
  const { eventType, episode } = letter;
  const entry = { consumer, eventId, eventType, episode, at: clock(), attempt: 1 };
  await db
    .collection<InboxEntry>(INBOX)
    .updateOne(
      { _id: inboxKey(consumer, eventId) },
      { $setOnInsert: { ...entry, result: "handled" } },
      { upsert: true },
    );
}
