/**
 * Sends random messages to the real consumers. Each message must be handled or become a dead letter, and nothing may
 * crash.
 */
import { setTimeout as delay } from "node:timers/promises";
import amqp from "amqplib";
import * as fc from "fast-check";
import type { Registry } from "#backbone/contracts";
import {
  DEAD_LETTERS,
  deadLetterQueueName,
  INBOX,
  inboxKey,
  mainQueueName,
} from "#backbone/operations";
import type { World } from "#harness/cluster";
import { waitFor } from "#harness/waits";
import { RETRY_DELAYS_S, retryQueueName } from "../../../mixins/base/amqp/names.ts";
import { parseIncoming } from "../../../mixins/dead-letters/incoming.ts";
import { type FuzzMessage, randomMessages } from "./messages.ts";

export interface ConsumerReport {
  cases: number;
  handled: number;
  deadLetters: number;
  /** The service and id of each message that was neither handled nor dead-lettered. */
  lost: string[];
}

interface SentMessage {
  service: string;
  /** The id that the message gets if it becomes a dead letter. */
  deadLetterId: string;
  eventId: string | null;
}

export interface ConsumerOptions {
  world: World;
  registry: Registry;
  cases: number;
  seed: number;
  onSent?: (sentCount: number) => void;
}

const BATCH_SIZE = 500;
/** The minimum time to wait for the queues to become empty. All retries of one message take 15 s. */
const BASE_TIMEOUT_MS = 120_000;
/** The additional time to wait for each message. It is enough for a busy machine. */
const TIMEOUT_PER_CASE_MS = 20;

export async function fuzzConsumer({
  world,
  registry,
  cases,
  seed,
  onSent,
}: ConsumerOptions): Promise<ConsumerReport> {
  const services = registry.contracts
    .filter(({ consumes }) => consumes.length > 0)
    .map(({ service }) => service);
  const connection = await amqp.connect(world.env.AMQP_URL);
  try {
    const channel = await connection.createConfirmChannel();
    // The error events are ignored, because the same errors also reject the pending operations.
    for (const emitter of [connection, channel]) emitter.on("error", () => {});
    const sentMessages: SentMessage[] = [];
    for (let offset = 0; offset < cases; offset += BATCH_SIZE) {
      const batch = await fc.sample(randomMessages(registry), {
        seed: seed + offset,
        numRuns: Math.min(BATCH_SIZE, cases - offset),
      });
      for (const [index, message] of batch.entries()) {
        const service = services[(offset + index) % services.length] as string;
        sentMessages.push(toSentMessage(service, message, registry));
        channel.sendToQueue(mainQueueName(service), message.content, {
          ...message.properties,
          headers: message.headers,
          persistent: true,
        });
      }
      await channel.waitForConfirms();
      if (sentMessages.length % 10_000 === 0) onSent?.(sentMessages.length);
    }
    const deadlineMs = BASE_TIMEOUT_MS + cases * TIMEOUT_PER_CASE_MS;
    await waitFor(() => areQueuesEmpty(channel, services), {
      deadlineMs,
      message: "empty queues",
    });
    return await waitForOutcomes(world, sentMessages);
  } finally {
    await connection.close().catch(() => {});
  }
}

/**
 * Computes the event id and the dead letter id that a consumer derives from the message, so that its outcome can be
 * found.
 */
function toSentMessage(
  service: string,
  { content, headers, properties }: FuzzMessage,
  registry: Registry,
): SentMessage {
  const message = {
    content,
    fields: {},
    properties: { ...properties, headers },
  } as unknown as amqp.ConsumeMessage;
  const { id, eventId } = parseIncoming(message, service, registry, new Date());
  return { service, deadLetterId: id, eventId };
}

/**
 * Returns whether all queues of these services are empty. It checks twice, because an unacknowledged message is not
 * counted and may return to a queue.
 */
async function areQueuesEmpty(
  channel: amqp.Channel,
  services: readonly string[],
): Promise<boolean> {
  for (let i = 0; i < 2; i++) {
    for (const service of services) {
      const names = [
        mainQueueName(service),
        deadLetterQueueName(service),
        ...RETRY_DELAYS_S.map((seconds) => retryQueueName(service, seconds)),
      ];
      for (const name of names)
        if ((await channel.checkQueue(name)).messageCount > 0) return false;
    }
    await delay(300);
  }
  return true;
}

async function waitForOutcomes(
  world: World,
  sentMessages: readonly SentMessage[],
): Promise<ConsumerReport> {
  const report: ConsumerReport = {
    cases: sentMessages.length,
    handled: 0,
    deadLetters: 0,
    lost: [],
  };
  const allHaveOutcome = async (): Promise<boolean> => {
    Object.assign(report, { handled: 0, deadLetters: 0, lost: [] });
    for (const [service, serviceMessages] of Map.groupBy(
      sentMessages,
      (message) => message.service,
    ))
      await countOutcomes(world, service, serviceMessages, report);
    return report.lost.length === 0;
  };
  // The outcomes are polled for a minute, because consumers may still be handling messages after the queues look empty.
  await waitFor(allHaveOutcome, {
    deadlineMs: 60_000,
    message: "an end for each message",
  }).catch(() => {});
  return report;
}

async function countOutcomes(
  world: World,
  service: string,
  sentMessages: readonly SentMessage[],
  report: ConsumerReport,
): Promise<void> {
  const db = world.client.db(`${world.env.DB_PREFIX}_${service}`);
  const findExistingIds = async (name: string, ids: string[]): Promise<Set<string>> => {
    const docs = await db
      .collection<{ _id: string }>(name)
      .find({ _id: { $in: ids } }, { projection: { _id: 1 } })
      .toArray();
    return new Set(docs.map(({ _id }) => _id));
  };
  const toInboxKey = ({ eventId }: SentMessage) =>
    eventId === null ? "" : inboxKey(service, eventId);
  const [handledKeys, deadLetterIds] = await Promise.all([
    findExistingIds(INBOX, sentMessages.map(toInboxKey)),
    findExistingIds(
      DEAD_LETTERS,
      sentMessages.map((message) => message.deadLetterId),
    ),
  ]);
  for (const message of sentMessages) {
    if (handledKeys.has(toInboxKey(message))) report.handled++;
    else if (deadLetterIds.has(message.deadLetterId)) report.deadLetters++;
    else report.lost.push(`${service} ${message.deadLetterId}`);
  }
}
