import { performance } from "node:perf_hooks";
import type { ChangeStreamInsertDocument } from "mongodb";
import type { OutboxRow } from "../../mixins/outbox/row.ts";
import type { Relay } from "../../mixins/relay/relay.ts";
import relayService from "../../services/relay/relay.service.ts";
import { unpublished } from "../world/outbox.ts";
import { producerService } from "../world/probe-domain.ts";
import { waitFor } from "../world/waits.ts";
import type { Bench, Figures, Variant } from "./lib/bench.ts";
import { DEBEZIUM, DEBEZIUM_QUEUE, debeziumPeer } from "./lib/debezium.ts";
import { insertRows } from "./lib/insert-worker.ts";
import { type Lab, openLab, probeContracts, rate } from "./lib/lab.ts";
import { RawPublisher } from "./lib/raw-publish.ts";
import { foreignMessage, outboxRows } from "./lib/rows.ts";
import { figure } from "./lib/summary.ts";

const ROWS = 50_000;
const WINDOW = 1_000;
const FOREIGN = { isForeign: true } as const;

const RELAY = "this library's relay";
const BARE = "a hand-written change stream (a restart loses events)";
const BY_DEBEZIUM = "Debezium Server";
const BOUNDS = [
  [BARE, 0.95],
  [BY_DEBEZIUM, 1.3],
] as const;

export const b1: Bench = {
  id: "B1",
  title: `The relay publishes ${ROWS.toLocaleString("en")} outbox rows while they are being inserted, and stores their receipts`,
  headline: "Events that the relay publishes",
  units: { rate: "events/s" },
  goals: BOUNDS.map(([peer, atLeast]) => ({
    name: `The relay's rate, relative to ${peer}`,
    value: (r) => figure(r, RELAY, "rate") / figure(r, peer, "rate"),
    atLeast,
  })),
  limit:
    "MongoDB, RabbitMQ and Node.js together use both cores fully. MongoDB 8.0 needs about 65 µs of processor time to insert a row and deliver it through the change stream. The receipt adds 1 µs for each row in batches of 500, and 15 µs in batches of 20. Marking each row as published instead would cost 220 µs, because every update wakes the change stream.",
  async open(options) {
    const lab = await openLab();
    const broker = await lab.world.startBroker({
      contracts: probeContracts,
      services: [producerService(), relayService],
    });
    const { relay } = broker.getLocalService("relay") as unknown as { relay: Relay };
    await relay.stop();
    await lab.bare();
    const debezium = await debeziumPeer(options, lab);
    const variants: Variant[] = [
      { name: RELAY, measure: () => drainByRelay(lab, relay) },
      { name: BARE, measure: () => drainByHand(lab) },
      ...(debezium.runs
        ? [
            {
              name: BY_DEBEZIUM,
              measure: () => debezium.awake(() => drainByDebezium(lab)),
            },
          ]
        : []),
    ];
    const close = async (): Promise<void> => {
      await debezium.close();
      await lab.close();
    };
    return { variants, notes: debezium.notes, close };
  },
};

async function drainByRelay(lab: Lab, relay: Relay): Promise<Figures> {
  relay.start();
  const outbox = lab.database("tickets").collection<OutboxRow>("outbox");
  const isDone = async (rows: number): Promise<boolean> => {
    const { tenure } = await relay.status();
    return tenure !== null && tenure.published >= rows && tenure.pending === 0;
  };
  // The relay first catches up with the oplog of the other variants, so that this is not timed.
  await outbox.insertMany(outboxRows(1));
  await waitFor(() => isDone(1), {
    deadlineMs: 60_000,
    message: "a relay that has caught up",
  });
  const { inserted } = await insertRows(
    lab.world.env.MONGO_URL,
    lab.database("tickets").databaseName,
    ROWS,
  );
  const since = performance.now();
  await waitFor(() => isDone(ROWS + 1), {
    deadlineMs: 120_000,
    message: "all rows published, with receipts",
  });
  const result = rate(ROWS, since);
  await inserted;
  await relay.stop();
  const left = await unpublished(lab.database("tickets"));
  if (left.length > 0) throw new Error(`${left.length} rows have no receipt.`);
  await empty(lab, "tickets");
  await lab.purge();
  return { rate: result };
}

async function drainByHand(lab: Lab): Promise<Figures> {
  const outbox = lab.database("bare").collection<OutboxRow>("outbox");
  const publisher = new RawPublisher(lab.channel, WINDOW);
  const stream = outbox.watch<OutboxRow, ChangeStreamInsertDocument<OutboxRow>>(
    [{ $match: { operationType: "insert" } }],
    { batchSize: 1_000, maxAwaitTimeMS: 1_000 },
  );
  await stream.tryNext();
  const { inserted } = await insertRows(
    lab.world.env.MONGO_URL,
    lab.database("bare").databaseName,
    ROWS,
    FOREIGN,
  );
  const since = performance.now();
  for (let read = 0; read < ROWS; read++)
    await publisher.publish(foreignMessage((await stream.next()).fullDocument));
  await publisher.drained();
  const result = rate(ROWS, since);
  await Promise.all([inserted, stream.close()]);
  await empty(lab, "bare");
  await lab.purge();
  return { rate: result };
}

/** Debezium publishes the rows to its own queue and does not mark them as sent. */
async function drainByDebezium(lab: Lab): Promise<Figures> {
  const db = lab.database(DEBEZIUM);
  const { inserted } = await insertRows(
    lab.world.env.MONGO_URL,
    db.databaseName,
    ROWS,
    FOREIGN,
  );
  const since = performance.now();
  const arrived = async (): Promise<boolean> =>
    (await lab.channel.checkQueue(DEBEZIUM_QUEUE)).messageCount >= ROWS;
  await waitFor(arrived, { deadlineMs: 120_000, message: "all rows from Debezium" });
  const result = rate(ROWS, since);
  await inserted;
  await empty(lab, DEBEZIUM);
  await lab.channel.purgeQueue(DEBEZIUM_QUEUE);
  return { rate: result };
}

/** Deleting the rows would take as long as the measurement, and leave an oplog that the next variant has to read. */
async function empty(lab: Lab, name: string): Promise<void> {
  await lab.database(name).dropCollection("outbox");
  await lab.bare(name);
}
