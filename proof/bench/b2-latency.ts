import { performance } from "node:perf_hooks";
import { setTimeout as delay } from "node:timers/promises";
import type { ChangeStreamInsertDocument, Db } from "mongodb";
import { newId } from "#backbone/basics";
import { TRANSACTION } from "../../mixins/mongo/client.ts";
import type { OutboxRow } from "../../mixins/outbox/row.ts";
import relayService from "../../services/relay/relay.service.ts";
import { percentile } from "../world/figures.ts";
import {
  consumerService,
  handler,
  type LooseTx,
  producerService,
} from "../world/probe-domain.ts";
import { waitFor } from "../world/waits.ts";
import type { Bench, Figures, Goal, Variant } from "./lib/bench.ts";
import {
  DEBEZIUM,
  DEBEZIUM_QUEUE,
  type DebeziumPeer,
  debeziumPeer,
} from "./lib/debezium.ts";
import { type Lab, openLab, probeContracts } from "./lib/lab.ts";
import { pollOutbox } from "./lib/polling-outbox.ts";
import { RawPublisher } from "./lib/raw-publish.ts";
import { foreignMessage, outboxRows } from "./lib/rows.ts";
import { figure } from "./lib/summary.ts";

/** `half load` is half of the highest rate that the pipeline wired by hand holds in this run. */
const LOADS = ["100/s", "half load"] as const;
/** Events a second. */
type Rates = Record<(typeof LOADS)[number], number>;
/** A pipeline with a longer p99 is falling behind. Milliseconds. */
const BEHIND_MS = 250;
const SECONDS = 5;
/** The first second is not counted, because it warms caches and connections. */
const WARM_UP_S = 1;

/** Collects the milliseconds from the commit of each event to its arrival. */
class Clockwork {
  readonly #committed = new Map<string, number>();
  readonly #arrived = new Map<string, number>();
  samples: number[] = [];
  committed(id: string): void {
    const at = this.#arrived.get(id);
    if (at === undefined) this.#committed.set(id, performance.now());
    // It can be faster than the commit's own acknowledgement.
    else if (this.#arrived.delete(id)) this.samples.push(0);
  }
  arrived(id: string): void {
    const at = this.#committed.get(id);
    if (at === undefined) this.#arrived.set(id, performance.now());
    else if (this.#committed.delete(id)) this.samples.push(performance.now() - at);
  }
}

const BOUNDS = [
  { metric: "p50", peer: "by hand", atMost: 1.25 },
  { metric: "p99", peer: "by hand", atMost: 1.5 },
  { metric: "p50", peer: "Debezium Server", atMost: 0.45 },
];
const goals = LOADS.flatMap((load) =>
  BOUNDS.map(
    ({ metric, peer, atMost }): Goal => ({
      name: `${metric} at ${load}, relative to "${peer}"`,
      value: (r) =>
        figure(r, `backbone ${load}`, metric) / figure(r, `${peer} ${load}`, metric),
      atMost,
    }),
  ),
);

export const b2: Bench = {
  id: "B2",
  title: "commit -> the consumer has it",
  units: { p50: "ms", p99: "ms" },
  goals,
  limit:
    "The relay adds 0.1 ms to the commit (profiled at 500/s); the rest is RabbitMQ's quorum queue and, of the backbone " +
    "alone, the inbox entry that comes before the handler: one round trip to a mongod that writes twice as much.",
  async open(options) {
    const lab = await openLab();
    const clockwork = new Clockwork();
    const seen = handler(async (event) => clockwork.arrived(event.eventId));
    const broker = await lab.world.startBroker({
      contracts: probeContracts,
      services: [producerService(), relayService, consumerService("search", [seen])],
    });
    const bare = await wireByHand(lab, clockwork);
    const store = broker.backbone.store("tickets", { actorId: "system:bench" });
    const ours = async (): Promise<string> =>
      store.inTransaction(async (tx) => {
        const payload = { n: 1, blob: "x".repeat(520) };
        const id = (tx as unknown as LooseTx).publish("ticket.created", payload, {
          aggregateId: newId(),
        });
        await tx.collection("things").insertOne({ _id: id });
        return id;
      });
    const highest = await highestRate(bare.write, clockwork);
    const rates = { "100/s": 100, "half load": Math.round(highest / 2) };
    const variants = LOADS.flatMap((load): Variant[] => [
      {
        name: `backbone ${load}`,
        measure: () => atRate(rates[load], ours, clockwork),
      },
      {
        name: `by hand ${load}`,
        measure: () => atRate(rates[load], bare.write, clockwork),
      },
    ]);
    variants.push(...(await pollingPeers(lab, clockwork, rates)));
    const debezium = await debeziumPeer(options, lab);
    if (debezium.runs)
      variants.push(...(await debeziumVariants(lab, clockwork, rates, debezium)));
    const close = async (): Promise<void> => {
      await debezium.close();
      await bare.close();
      await lab.close();
    };
    return {
      variants,
      notes: [`Half load is ${rates["half load"]} events a second.`, ...debezium.notes],
      close,
    };
  },
};

async function highestRate(
  write: () => Promise<string>,
  clockwork: Clockwork,
): Promise<number> {
  for (let held = 200; ; held += 100) {
    const { p99 = 0 } = await atRate(held + 100, write, clockwork);
    if (p99 > BEHIND_MS) return held;
  }
}

/** Open loop: what is late does not slow down what comes after it. */
async function atRate(
  perSecond: number,
  write: () => Promise<string>,
  clockwork: Clockwork,
): Promise<Figures> {
  const total = perSecond * (SECONDS + WARM_UP_S);
  const since = performance.now();
  const writes: Promise<void>[] = [];
  clockwork.samples = [];
  while (writes.length < total) {
    const due = Math.min(
      total,
      Math.floor(((performance.now() - since) / 1000) * perSecond),
    );
    while (writes.length < due)
      writes.push(write().then((id) => clockwork.committed(id)));
    await delay(1);
  }
  await Promise.all(writes);
  await waitFor(() => clockwork.samples.length >= total, {
    deadlineMs: 30_000,
    message: "the last events",
  });
  const counted = clockwork.samples.slice(perSecond * WARM_UP_S);
  return { p50: percentile(counted, 0.5), p99: percentile(counted, 0.99) };
}

/** A queue of its own that tells the clockwork, and the transaction that fills the outbox of `name`. */
async function wire(lab: Lab, clockwork: Clockwork, name: string) {
  const db = await lab.bare(name);
  const { channel } = lab;
  const exchange = `${name}.events`;
  await channel.assertExchange(exchange, "topic", { durable: true });
  await channel.assertQueue(`${name}.q`, {
    durable: true,
    arguments: { "x-queue-type": "quorum" },
  });
  await channel.bindQueue(`${name}.q`, exchange, "#");
  await listen(lab, clockwork, `${name}.q`);
  return { db, exchange, write: await transactionOn(lab, db) };
}

/** @returns how to end it */
async function listen(
  { channel }: Lab,
  clockwork: Clockwork,
  queue: string,
): Promise<() => Promise<unknown>> {
  await channel.prefetch(128);
  const { consumerTag } = await channel.consume(queue, (message) => {
    if (!message) return;
    clockwork.arrived(JSON.parse(message.content.toString()).eventId);
    channel.ack(message);
  });
  return () => channel.cancel(consumerTag);
}

/** Two inserts, as a service would do by hand. */
async function transactionOn({ world }: Lab, db: Db): Promise<() => Promise<string>> {
  await db.createCollection("things");
  return async () => {
    const [row] = outboxRows(1, { isForeign: true }) as [OutboxRow];
    await world.client.withSession((session) =>
      session.withTransaction(async () => {
        await db
          .collection<{ _id: string }>("things")
          .insertOne({ _id: newId() }, { session });
        await db.collection<OutboxRow>("outbox").insertOne(row, { session });
      }, TRANSACTION),
    );
    return row._id;
  };
}

/** The least that does the same: change stream, confirmed publish, consume, ack. */
async function wireByHand(lab: Lab, clockwork: Clockwork) {
  const { db, exchange, write } = await wire(lab, clockwork, "bare");
  const stream = db
    .collection<OutboxRow>("outbox")
    .watch<OutboxRow, ChangeStreamInsertDocument<OutboxRow>>([
      { $match: { operationType: "insert" } },
    ]);
  await stream.tryNext();
  const relaying = (async () => {
    for await (const { fullDocument } of stream) {
      const { routingKey, content, options } = foreignMessage(fullDocument);
      lab.channel.publish(exchange, routingKey, content, options, () => {});
    }
  })().catch(() => {});
  const close = async (): Promise<void> => {
    await stream.close();
    await relaying;
  };
  return { write, close };
}

/** These peers poll only while they are measured. */
async function pollingPeers(
  lab: Lab,
  clockwork: Clockwork,
  rates: Rates,
): Promise<Variant[]> {
  const { db, exchange, write } = await wire(lab, clockwork, "polled");
  const publisher = new RawPublisher(lab.channel, 1_000);
  return [100, 1_000].flatMap((intervalMs) =>
    LOADS.map((load) => ({
      name: `polling outbox, ${intervalMs} ms, ${load}`,
      measure: async () => {
        const polling = pollOutbox(db, publisher, { intervalMs, exchange });
        return atRate(rates[load], write, clockwork).finally(polling.stop);
      },
    })),
  );
}

async function debeziumVariants(
  lab: Lab,
  clockwork: Clockwork,
  rates: Rates,
  { awake }: DebeziumPeer,
): Promise<Variant[]> {
  const write = await transactionOn(lab, lab.database(DEBEZIUM));
  return LOADS.map((load) => ({
    name: `Debezium Server ${load}`,
    measure: () =>
      awake(async () => {
        const end = await listen(lab, clockwork, DEBEZIUM_QUEUE);
        return atRate(rates[load], write, clockwork).finally(end);
      }),
  }));
}
