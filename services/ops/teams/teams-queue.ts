/**
 * Consumes the queue `teams.q`, which keeps the dead letters of other teams' applications up to date. A message there
 * either reports that a team has handled a replayed dead letter, or that a user was deleted, whose data is then erased.
 */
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
/**
 * How long to wait before a failed message is returned to its queue. After 1,000 deliveries, RabbitMQ moves the message
 * to `parked.dlq`.
 */
const RETRY_DELAY_MS = 5_000;

export function consumeTeamsQueue(backbone: Backbone, logger: Logger): Subscription {
  const handleDelivery = async (delivery: Delivery): Promise<void> => {
    const { message } = delivery;
    try {
      if (message.fields.exchange === EVENTS_EXCHANGE)
        await eraseDeletedUser(backbone, message);
      else await recordHandledReplay(backbone, message);
      subscription.ack(delivery);
    } catch (error) {
      logger.warn(`${TEAMS_QUEUE}: ${messageOfError(error)}; trying again.`);
      await delay(RETRY_DELAY_MS, undefined, { ref: false });
      subscription.reject(delivery);
    }
  };
  const subscription = new Subscription({
    connection: backbone.consuming,
    // A missing queue is not declared again here, because only the command `npm run team` creates it.
    repair: async () => {},
    queue: TEAMS_QUEUE,
    logger,
    onDelivery: (delivery) => void handleDelivery(delivery),
  });
  subscription.resume(PREFETCH);
  return subscription;
}

async function eraseDeletedUser(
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

/**
 * Records that an external team's application has handled a replayed dead letter. It adds the event to the inbox (the
 * collection of processed events), because a dead letter counts as handled once its event is listed there.
 */
async function recordHandledReplay(
  { database, clock }: Backbone,
  { content, fields }: ConsumeMessage,
): Promise<void> {
  // The exchange's name starts with the team's name. That name can be trusted, because only the team can publish to its
  // exchange.
  const [consumer = ""] = fields.exchange.split(".");
  const { eventId } = parseEnvelopeFields(content);
  if (eventId === undefined) return;
  const db = database("ops");
  const deadLetter = await db
    .collection<DeadLetter>(DEAD_LETTERS)
    .findOne(
      { consumer, $or: [{ eventId }, { replayedAs: eventId }] },
      { projection: { eventType: 1, episode: 1 } },
    );
  if (!deadLetter) return;
  const { eventType, episode } = deadLetter;
  const entry = { consumer, eventId, eventType, episode, at: clock(), attempt: 1 };
  await db
    .collection<InboxEntry>(INBOX)
    .updateOne(
      { _id: inboxKey(consumer, eventId) },
      { $setOnInsert: { ...entry, result: "handled" } },
      { upsert: true },
    );
}
