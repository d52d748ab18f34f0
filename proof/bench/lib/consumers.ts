/** Measures several processes of the search service that consume one queue together. */
import amqp from "amqplib";
import { newId } from "#backbone/basics";
import { mainQueueName } from "#backbone/operations";
import { toAmqpMessage } from "../../../mixins/amqp/message.ts";
import { percentile } from "../../world/figures.ts";
import { waitFor } from "../../world/waits.ts";
import type { Figures } from "./bench.ts";
import { CostMeter } from "./cost.ts";
import { atSteadyRate } from "./load.ts";
import { startMeasuredNode } from "./node.ts";
import { RawPublisher } from "./raw-publish.ts";
import { outboxRows } from "./rows.ts";
import { openWorld } from "./world.ts";

const MESSAGES = 10_000;
/** Each process warms up with this many events, because the JIT still compiles during its first seconds. */
const WARM_UP = 3_000;
const STEADY = { perSecond: 200, seconds: 4 };

export interface ConsumerLab {
  drain: (processes: number) => Promise<Figures>;
  close: () => Promise<void>;
}

/** Search turns this payload into a document. */
const payload = (n: number): object => ({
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

export async function openConsumers(): Promise<ConsumerLab> {
  const world = await openWorld();
  const { env, client } = world;
  const inbox = client.db(`${env.DB_PREFIX}_search`).collection("inbox");
  const connection = await amqp.connect(env.AMQP_URL, { noDelay: true });
  const channel = await connection.createConfirmChannel();
  const queue = mainQueueName("search");
  const messagesOf = (count: number) =>
    outboxRows(count, { version: "v2", payload }).map((row) =>
      toAmqpMessage({ ...row, target: { queue, headers: {} } }),
    );
  /** Measures the time from publishing an event to the commit of its effect, at a rate that one node holds easily. */
  const latency = async (): Promise<Figures> => {
    const publisher = new RawPublisher(channel, 1_000);
    const sentAt = new Map<unknown, number>();
    const commits = inbox.watch();
    await commits.tryNext();
    await atSteadyRate(STEADY.perSecond, STEADY.seconds, async () => {
      for (const message of messagesOf(1)) {
        sentAt.set(message.options.messageId, Date.now());
        await publisher.publish(message);
      }
    });
    const times: number[] = [];
    for await (const change of commits) {
      if (change.operationType !== "insert") continue;
      const since = sentAt.get(change.fullDocument.eventId);
      if (since) times.push(Number(change.wallTime) - since);
      if (times.length === sentAt.size) break;
    }
    return { p50: percentile(times, 0.5), p99: percentile(times, 0.99) };
  };
  /** @returns events per second */
  const consume = async (count: number): Promise<number> => {
    const messages = messagesOf(count);
    const before = await inbox.countDocuments({});
    const publisher = new RawPublisher(channel, 1_000);
    const since = performance.now();
    for (const message of messages) await publisher.publish(message);
    await waitFor(async () => (await inbox.estimatedDocumentCount()) - before >= count, {
      deadlineMs: 300_000,
      message: "the last message",
    });
    return (count * 1_000) / (performance.now() - since);
  };
  const isEachThere = async (processes: number): Promise<boolean> =>
    (await isThere(queue, env.AMQP_URL)) &&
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
      await waitFor(() => isEachThere(processes), {
        deadlineMs: 120_000,
        message: `${processes} consumers of ${queue}`,
      });
      await consume(WARM_UP * processes);
      const meter = new CostMeter(client, ...nodes.map(({ pid }) => pid));
      const { result: rate, cost } = await meter.of(
        () => consume(MESSAGES),
        () => MESSAGES,
      );
      return {
        rate,
        ...(await latency()),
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

/** Asking for a queue that is not there would close the channel. */
async function isThere(queue: string, url: string): Promise<boolean> {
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
