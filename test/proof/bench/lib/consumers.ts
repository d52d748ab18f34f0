/** Measures several processes of the search service that consume one queue together. */
import amqp from "amqplib";
import { newId } from "#backbone/basics";
import { mainQueueName } from "#backbone/operations";
import { percentile } from "#harness/figures";
import { waitFor } from "#harness/waits";
import { toAmqpMessage } from "../../../../mixins/base/amqp/message.ts";
import type { Figures } from "./bench.ts";
import { CostMeter } from "./cost.ts";
import { runAtSteadyRate } from "./load.ts";
import { startMeasuredNode } from "./node.ts";
import { RawPublisher } from "./raw-publish.ts";
import { createOutboxRows } from "./rows.ts";
import { openWorld } from "./world.ts";

const MESSAGE_COUNT = 10_000;
/**
 * The number of events for each process that are handled before the timing starts, because the JIT compiler is still
 * busy during a process's first seconds.
 */
const WARM_UP_EVENTS = 3_000;
const STEADY_LOAD = { perSecond: 200, seconds: 4 };

export interface ConsumerFixture {
  drain: (processes: number) => Promise<Figures>;
  close: () => Promise<void>;
}

/** Returns the payload of a `ticket.created` event, which the search service adds to its index. */
const createPayload = (n: number): object => ({
  ticketId: newId(),
  number: n + 1,
  buildingId: newId(),
  unitId: newId(),
  reporterId: newId(),
  category: "plumbing",
  priority: "normal",
  title: "Leaking tap",
  description: `Tap ${n} drips, day and night.`,
  version: 1,
  dueAt: null,
});

export async function openConsumers(): Promise<ConsumerFixture> {
  const world = await openWorld();
  const { env, client } = world;
  const inbox = client.db(`${env.DB_PREFIX}_search`).collection("inbox");
  const connection = await amqp.connect(env.AMQP_URL, { noDelay: true });
  const channel = await connection.createConfirmChannel();
  const queue = mainQueueName("search");
  const createMessages = (count: number) =>
    createOutboxRows(count, { version: "v2", payload: createPayload }).map((row) =>
      toAmqpMessage({ ...row, target: { queue, headers: {} } }),
    );
  /**
   * Measures the time from publishing an event until the consumer has committed its inbox entry. The events come at a
   * steady rate that one node can easily handle.
   */
  const measureLatency = async (): Promise<Figures> => {
    const publisher = new RawPublisher(channel, 1_000);
    const sentAt = new Map<unknown, number>();
    const commits = inbox.watch();
    await commits.tryNext();
    await runAtSteadyRate(STEADY_LOAD.perSecond, STEADY_LOAD.seconds, async () => {
      for (const message of createMessages(1)) {
        sentAt.set(message.options.messageId, Date.now());
        await publisher.publish(message);
      }
    });
    const latencies: number[] = [];
    for await (const change of commits) {
      if (change.operationType !== "insert") continue;
      const publishedAt = sentAt.get(change.fullDocument.eventId);
      if (publishedAt) latencies.push(Number(change.wallTime) - publishedAt);
      if (latencies.length === sentAt.size) break;
    }
    return { p50: percentile(latencies, 0.5), p99: percentile(latencies, 0.99) };
  };
  /**
   * Publishes `count` events as fast as possible, and waits until all are handled.
   * @returns the handled events per second
   */
  const consume = async (count: number): Promise<number> => {
    const messages = createMessages(count);
    const before = await inbox.countDocuments({});
    const publisher = new RawPublisher(channel, 1_000);
    const startedAt = performance.now();
    for (const message of messages) await publisher.publish(message);
    await waitFor(async () => (await inbox.estimatedDocumentCount()) - before >= count, {
      deadlineMs: 300_000,
      message: "the last message",
    });
    return (count * 1_000) / (performance.now() - startedAt);
  };
  const hasAllConsumers = async (processes: number): Promise<boolean> =>
    (await queueExists(queue, env.AMQP_URL)) &&
    (await channel.checkQueue(queue)).consumerCount === processes;
  const drain = async (processes: number): Promise<Figures> => {
    const nodes = await Promise.all(
      Array.from({ length: processes }, (_, index) =>
        startMeasuredNode(world, {
          SERVICES: "search",
          NODE_ID: `${env.DB_PREFIX}-${index}`,
        }),
      ),
    );
    try {
      await waitFor(() => hasAllConsumers(processes), {
        deadlineMs: 120_000,
        message: `${processes} consumers of ${queue}`,
      });
      await consume(WARM_UP_EVENTS * processes);
      const meter = new CostMeter(client, ...nodes.map(({ pid }) => pid));
      const { result: rate, cost } = await meter.measure(
        () => consume(MESSAGE_COUNT),
        () => MESSAGE_COUNT,
      );
      return {
        rate,
        ...(await measureLatency()),
        "node ms": cost["node ms"],
        "mongod ms": cost["mongod ms"],
        "RabbitMQ ms": cost["RabbitMQ ms"],
      };
    } finally {
      await Promise.all(nodes.map(({ stop }) => stop()));
    }
  };
  const close = async (): Promise<void> => {
    await connection.close();
    await world.dispose();
  };
  return { drain, close };
}

/**
 * Checks whether a queue exists. It uses a separate connection, because RabbitMQ closes a channel that checks a missing
 * queue.
 */
async function queueExists(queue: string, url: string): Promise<boolean> {
  const connection = await amqp.connect(url);
  connection.on("error", () => {});
  try {
    const channel = await connection.createChannel();
    channel.on("error", () => {});
    await channel.checkQueue(queue);
    return true;
  } catch {
    return false;
  } finally {
    await connection.close().catch(() => {});
  }
}
