/**
 * Measures how much longer an event takes to reach its handler on a sharded MongoDB. There, the publishing node
 * notifies the relay of each new outbox row. The two run on different nodes, so that this message has to cross
 * Moleculer's transporter.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { ServiceBroker } from "moleculer";
import { backbone, consumerMixin, type OutboxMethods, outboxMixin } from "#backbone";
import { asServiceSchema } from "#backbone/support";
import { percentile } from "#harness/figures";
import { createVhost, testServers } from "#harness/servers";
import { startShardedMongo } from "#harness/sharded-mongo";
import { waitFor } from "#harness/waits";
import type { Bench, Variant } from "./lib/bench.ts";
import { getFigure } from "./lib/summary.ts";

const EVENT_COUNT = 100;
const PAUSE_MS = 20;
const REPLICA_SET = "a replica set";
/**
 * For each sharded variant, the shard that holds the consumer's database. The databases of the publisher and the relay
 * are always on shard 0.
 */
const CONSUMER_SHARD_BY_VARIANT = { "two shards": 1, "two shards, one idle": 0 };

type Cleanups = (() => unknown)[];

async function openShop(
  name: string,
  mongoUrl: string,
  cleanups: Cleanups,
  prepare?: (database: string, service: string) => Promise<unknown>,
): Promise<Variant> {
  const { name: prefix, amqpUrl, dispose } = await createVhost();
  cleanups.push(dispose);
  const database = (service: string): string => `${prefix}_${service}`;
  for (const service of ["relay", "orders", "shipping"])
    await prepare?.(database(service), service);
  const handledAt = new Map<string, number>();
  const start = async (
    service: string,
    schema: object,
    relay: boolean,
  ): Promise<ServiceBroker> => {
    const broker = new ServiceBroker({
      nodeID: service,
      logger: false,
      skipProcessEventRegistration: true,
      transporter: {
        type: "AMQP",
        options: {
          url: amqpUrl,

          queueOptions: { exclusive: true },
        },
      },
      middlewares: [backbone({ mongoUrl, amqpUrl, database, relay })],
    });
    broker.createService(asServiceSchema(service, schema));
    cleanups.push(() => broker.stop());
    await broker.start();
    return broker;
  };
  const shop = await start("orders", { mixins: [outboxMixin()] }, false);
  const consumes = {
    "order.placed": ({ eventId }: { eventId: string }) =>
      handledAt.set(eventId, performance.now()),
  };
  await start("shipping", { mixins: [consumerMixin()], consumes }, true);
  await shop.waitForServices("relay", 30_000);
  const orders = shop.getLocalService("orders") as unknown as OutboxMethods;
  return {
    name,
    async measure() {
      const committedAt = new Map<string, number>();
      handledAt.clear();
      while (committedAt.size < EVENT_COUNT) {
        const eventId = await orders.transaction(null, async (tx) =>
          tx.publish("order.placed" as never, {} as never),
        );
        committedAt.set(eventId, performance.now());
        await delay(PAUSE_MS);
      }
      await waitFor(() => handledAt.size === EVENT_COUNT, { message: "all events" });
      const latencies = [...committedAt].map(
        ([id, commitTime]) => Number(handledAt.get(id)) - commitTime,
      );
      return { p50: percentile(latencies, 0.5), p99: percentile(latencies, 0.99) };
    },
  };
}

export const shards: Bench = {
  id: "shards",
  title: `${EVENT_COUNT} events are published, ${PAUSE_MS} ms apart, on a replica set and on a sharded MongoDB. We measure the time from each commit until the handler runs on another node`,
  units: { p50: "ms", p99: "ms" },
  goals: Object.keys(CONSUMER_SHARD_BY_VARIANT).map((name) => ({
    name: `p50 on ${name}, relative to ${REPLICA_SET}`,
    value: (round) =>
      getFigure(round, name, "p50") / getFigure(round, REPLICA_SET, "p50"),
    atMost: 5,
  })),
  async open() {
    const folder = mkdtempSync(join(tmpdir(), "residents-shards-"));
    const cleanups: Cleanups = [() => rmSync(folder, { recursive: true, force: true })];
    const close = async (): Promise<void> => {
      for (const cleanup of cleanups.toReversed()) await cleanup();
    };
    try {
      const cluster = await startShardedMongo(folder);
      cleanups.push(cluster.stop);
      const variants = [await openShop(REPLICA_SET, testServers().mongoUrl, cleanups)];
      for (const [name, shard] of Object.entries(CONSUMER_SHARD_BY_VARIANT))
        variants.push(
          await openShop(name, cluster.url, cleanups, (database, service) =>
            cluster.place(database, service === "shipping" ? shard : 0),
          ),
        );
      return { variants, close };
    } catch (error) {
      await close();
      throw error;
    }
  },
};
