/** What a sharded cluster adds to the way of an event. Publisher and relay are different nodes, so hints cross the transporter. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { ServiceBroker } from "moleculer";
import { backbone, consumerMixin, type OutboxMethods, outboxMixin } from "#backbone";
import { serviceOf } from "#backbone/support";
import { percentile } from "../world/figures.ts";
import { createVhost, testServers } from "../world/servers.ts";
import { startShardedMongo } from "../world/sharded-mongo.ts";
import { waitFor } from "../world/waits.ts";
import type { Bench, Variant } from "./lib/bench.ts";
import { figure } from "./lib/summary.ts";

const EVENTS = 100;
const PAUSE_MS = 20;
const REPLICA_SET = "a replica set";
/** The shard of the consumer's database. The publisher's and the relay's are on shard 0. */
const SHARDED = { "two shards": 1, "two shards, one idle": 0 };

type Closers = (() => unknown)[];

async function openShop(
  name: string,
  mongoUrl: string,
  closers: Closers,
  prepare?: (database: string, service: string) => Promise<unknown>,
): Promise<Variant> {
  const { name: prefix, amqpUrl, dispose } = await createVhost();
  closers.push(dispose);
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
    broker.createService(serviceOf(service, schema));
    closers.push(() => broker.stop());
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
      while (committedAt.size < EVENTS) {
        const eventId = await orders.transaction(null, async (tx) =>
          tx.publish("order.placed" as never, {} as never),
        );
        committedAt.set(eventId, performance.now());
        await delay(PAUSE_MS);
      }
      await waitFor(() => handledAt.size === EVENTS, { message: "all events" });
      const latencies = [...committedAt].map(
        ([id, at]) => Number(handledAt.get(id)) - at,
      );
      return { p50: percentile(latencies, 0.5), p99: percentile(latencies, 0.99) };
    },
  };
}

export const shards: Bench = {
  id: "shards",
  title: `${EVENTS} events are published, ${PAUSE_MS} ms apart, on a replica set and on a sharded MongoDB. We measure the time from each commit until the handler runs on another node`,
  units: { p50: "ms", p99: "ms" },
  goals: Object.keys(SHARDED).map((name) => ({
    name: `p50 on ${name}, relative to ${REPLICA_SET}`,
    value: (round) => figure(round, name, "p50") / figure(round, REPLICA_SET, "p50"),
    atMost: 5,
  })),
  async open() {
    const folder = mkdtempSync(join(tmpdir(), "residents-shards-"));
    const closers: Closers = [() => rmSync(folder, { recursive: true, force: true })];
    const close = async (): Promise<void> => {
      for (const one of closers.toReversed()) await one();
    };
    try {
      const cluster = await startShardedMongo(folder);
      closers.push(cluster.stop);
      const variants = [await openShop(REPLICA_SET, testServers().mongoUrl, closers)];
      for (const [name, shard] of Object.entries(SHARDED))
        variants.push(
          await openShop(name, cluster.url, closers, (database, service) =>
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
