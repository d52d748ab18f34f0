/** Sends random messages to the real consumers. Each must be handled or dead-lettered, and nothing may crash. */
import { setTimeout as delay } from "node:timers/promises";
import amqp from "amqplib";
import fc from "fast-check";
import type { Registry } from "#backbone/contracts";
import {
  DEAD_LETTERS,
  deadLetterQueueName,
  INBOX,
  inboxKey,
  mainQueueName,
} from "#backbone/operations";
import { RETRY_DELAYS_S, retryQueueName } from "../../mixins/amqp/names.ts";
import { incomingOf } from "../../mixins/dead-letters/incoming.ts";
import type { World } from "../world/cluster.ts";
import { waitFor } from "../world/waits.ts";
import { type FuzzMessage, messages } from "./messages.ts";

export interface ConsumerReport {
  cases: number;
  handled: number;
  deadLetters: number;
  /** The service and id of each message that was neither handled nor dead-lettered. */
  lost: string[];
}

interface Sent {
  service: string;
  /** The id that it would have as a dead letter. */
  deadLetterId: string;
  eventId: string | null;
}

export interface ConsumerOptions {
  world: World;
  registry: Registry;
  cases: number;
  seed: number;
  onSent?: (sent: number) => void;
}

const CHUNK = 500;
/** The base timeout. A full sequence of retries takes 15 s. */
const LEAST_MS = 120_000;
/** The time allowed per case on a busy machine. */
const CASE_MS = 20;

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
    // Pending operations reject anyway, so these error events can be ignored.
    for (const one of [connection, channel]) one.on("error", () => {});
    const sent: Sent[] = [];
    for (let at = 0; at < cases; at += CHUNK) {
      const drawn = fc.sample(messages(registry), {
        seed: seed + at,
        numRuns: Math.min(CHUNK, cases - at),
      });
      for (const [place, message] of drawn.entries()) {
        const service = services[(at + place) % services.length] as string;
        sent.push(sentAs(service, message, registry));
        channel.sendToQueue(mainQueueName(service), message.content, {
          ...message.properties,
          headers: message.headers,
          persistent: true,
        });
      }
      await channel.waitForConfirms();
      if (sent.length % 10_000 === 0) onSent?.(sent.length);
    }
    const deadlineMs = LEAST_MS + cases * CASE_MS;
    await waitFor(() => isQuiet(channel, services), {
      deadlineMs,
      message: "empty queues",
    });
    return await settle(world, sent);
  } finally {
    await connection.close().catch(() => {});
  }
}

/** Computes the ids that the dead-letter archive would give the message. */
function sentAs(
  service: string,
  { content, headers, properties }: FuzzMessage,
  registry: Registry,
): Sent {
  const message = {
    content,
    fields: {},
    properties: { ...properties, headers },
  } as unknown as amqp.ConsumeMessage;
  const { id, eventId } = incomingOf(message, service, registry, new Date());
  return { service, deadLetterId: id, eventId };
}

/** Checks the queue depths twice, because a single check would miss unacknowledged messages that return to a queue. */
async function isQuiet(
  channel: amqp.Channel,
  services: readonly string[],
): Promise<boolean> {
  for (let look = 0; look < 2; look++) {
    for (const service of services) {
      const names = [
        mainQueueName(service),
        deadLetterQueueName(service),
        ...RETRY_DELAYS_S.map((s) => retryQueueName(service, s)),
      ];
      for (const name of names)
        if ((await channel.checkQueue(name)).messageCount > 0) return false;
    }
    await delay(300);
  }
  return true;
}

async function settle(world: World, sent: readonly Sent[]): Promise<ConsumerReport> {
  const report: ConsumerReport = {
    cases: sent.length,
    handled: 0,
    deadLetters: 0,
    lost: [],
  };
  const ended = async (): Promise<boolean> => {
    Object.assign(report, { handled: 0, deadLetters: 0, lost: [] });
    for (const [service, ours] of Map.groupBy(sent, (one) => one.service))
      await count(world, service, ours, report);
    return report.lost.length === 0;
  };
  // Unacknowledged messages don't count towards queue depth, so allow time for them.
  await waitFor(ended, { deadlineMs: 60_000, message: "an end for each message" }).catch(
    () => {},
  );
  return report;
}

async function count(
  world: World,
  service: string,
  sent: readonly Sent[],
  report: ConsumerReport,
): Promise<void> {
  const db = world.client.db(`${world.env.DB_PREFIX}_${service}`);
  const ids = async (name: string, wanted: string[]): Promise<Set<string>> => {
    const found = await db
      .collection<{ _id: string }>(name)
      .find({ _id: { $in: wanted } }, { projection: { _id: 1 } })
      .toArray();
    return new Set(found.map(({ _id }) => _id));
  };
  const keyOf = ({ eventId }: Sent) =>
    eventId === null ? "" : inboxKey(service, eventId);
  const [handled, dead] = await Promise.all([
    ids(INBOX, sent.map(keyOf)),
    ids(
      DEAD_LETTERS,
      sent.map((one) => one.deadLetterId),
    ),
  ]);
  for (const one of sent) {
    if (handled.has(keyOf(one))) report.handled++;
    else if (dead.has(one.deadLetterId)) report.deadLetters++;
    else report.lost.push(`${service} ${one.deadLetterId}`);
  }
}
