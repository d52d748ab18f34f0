import { performance } from "node:perf_hooks";
import type { ChangeStreamInsertDocument } from "mongodb";
import { listUnpublishedIds } from "#harness/outbox";
import { createProducerService } from "#harness/probe-domain";
import { waitFor } from "#harness/waits";
import type { OutboxRow } from "../../../mixins/outbox/row.ts";
import type { Relay } from "../../../mixins/relay/relay.ts";
import relayService from "../../../services/relay/relay.service.ts";
import type { Bench, Figures, Variant } from "./lib/bench.ts";
import { DEBEZIUM, DEBEZIUM_QUEUE, openDebezium } from "./lib/debezium.ts";
import { computeRate, type Fixture, openFixture, probeContracts } from "./lib/fixture.ts";
import { insertRows } from "./lib/insert-worker.ts";
import { RawPublisher } from "./lib/raw-publish.ts";
import { createOutboxRows, foreignRowToMessage } from "./lib/rows.ts";
import { getFigure } from "./lib/summary.ts";

const ROW_COUNT = 50_000;
const MAX_UNCONFIRMED = 1_000;
const FOREIGN_ROWS = { isForeign: true } as const;

const RELAY = "this library's relay";
const BY_HAND = "a hand-written change stream (a restart loses events)";
const BY_DEBEZIUM = "Debezium Server";
const MIN_RATIOS = [
  [BY_HAND, 0.95],
  [BY_DEBEZIUM, 1.3],
] as const;

export const relayBench: Bench = {
  id: "relay",
  title: `The relay publishes ${ROW_COUNT.toLocaleString("en")} outbox rows while they are being inserted, and stores their receipts`,
  headline: "Events that the relay publishes",
  units: { rate: "events/s" },
  goals: MIN_RATIOS.map(([peer, atLeast]) => ({
    name: `The relay's rate, relative to ${peer}`,
    value: (round) => getFigure(round, RELAY, "rate") / getFigure(round, peer, "rate"),
    atLeast,
  })),
  limit:
    "MongoDB, RabbitMQ and Node.js together use both cores fully. MongoDB 8.0 needs about 65 µs of processor time to insert a row and deliver it through the change stream. The receipt adds 1 µs for each row in batches of 500, and 15 µs in batches of 20. Marking each row as published instead would cost 220 µs, because every update wakes the change stream.",
  async open(options) {
    const fixture = await openFixture();
    const broker = await fixture.world.startBroker({
      contracts: probeContracts,
      services: [createProducerService(), relayService],
    });
    const { relay } = broker.getLocalService("relay") as unknown as { relay: Relay };
    await relay.stop();
    await fixture.prepareDatabase();
    const debezium = await openDebezium(options, fixture);
    const variants: Variant[] = [
      { name: RELAY, measure: () => drainByRelay(fixture, relay) },
      { name: BY_HAND, measure: () => drainByHand(fixture) },
      ...(debezium.isAvailable
        ? [
            {
              name: BY_DEBEZIUM,
              measure: () => debezium.whileResumed(() => drainByDebezium(fixture)),
            },
          ]
        : []),
    ];
    const close = async (): Promise<void> => {
      await debezium.close();
      await fixture.close();
    };
    return { variants, notes: debezium.notes, close };
  },
};

async function drainByRelay(fixture: Fixture, relay: Relay): Promise<Figures> {
  relay.start();
  const outbox = fixture.database("tickets").collection<OutboxRow>("outbox");
  const isDone = async (rows: number): Promise<boolean> => {
    const { tenure } = await relay.status();
    return tenure !== null && tenure.published >= rows && tenure.pending === 0;
  };
  // One row is published before the timing starts, so that the relay has caught up with what the other variants have
  // written to the oplog.
  await outbox.insertMany(createOutboxRows(1));
  await waitFor(() => isDone(1), {
    deadlineMs: 60_000,
    message: "a relay that has caught up",
  });
  const { inserted } = await insertRows(
    fixture.world.env.MONGO_URL,
    fixture.database("tickets").databaseName,
    ROW_COUNT,
  );
  const startedAt = performance.now();
  await waitFor(() => isDone(ROW_COUNT + 1), {
    deadlineMs: 120_000,
    message: "all rows published, with receipts",
  });
  const result = computeRate(ROW_COUNT, startedAt);
  await inserted;
  await relay.stop();
  const unpublishedRows = await listUnpublishedIds(fixture.database("tickets"));
  if (unpublishedRows.length > 0)
    throw new Error(`${unpublishedRows.length} rows have no receipt.`);
  await resetOutbox(fixture, "tickets");
  await fixture.purgeQueue();
  return { rate: result };
}

async function drainByHand(fixture: Fixture): Promise<Figures> {
  const outbox = fixture.database("bare").collection<OutboxRow>("outbox");
  const publisher = new RawPublisher(fixture.channel, MAX_UNCONFIRMED);
  const stream = outbox.watch<OutboxRow, ChangeStreamInsertDocument<OutboxRow>>(
    [{ $match: { operationType: "insert" } }],
    { batchSize: 1_000, maxAwaitTimeMS: 1_000 },
  );
  await stream.tryNext();
  const { inserted } = await insertRows(
    fixture.world.env.MONGO_URL,
    fixture.database("bare").databaseName,
    ROW_COUNT,
    FOREIGN_ROWS,
  );
  const startedAt = performance.now();
  for (let readCount = 0; readCount < ROW_COUNT; readCount++)
    await publisher.publish(foreignRowToMessage((await stream.next()).fullDocument));
  await publisher.waitForAllConfirms();
  const result = computeRate(ROW_COUNT, startedAt);
  await Promise.all([inserted, stream.close()]);
  await resetOutbox(fixture, "bare");
  await fixture.purgeQueue();
  return { rate: result };
}

/**
 * Measures how fast Debezium publishes the rows. Debezium publishes to a queue of its own and doesn't mark rows as
 * sent, so the timing ends when that queue holds all messages.
 */
async function drainByDebezium(fixture: Fixture): Promise<Figures> {
  const db = fixture.database(DEBEZIUM);
  const { inserted } = await insertRows(
    fixture.world.env.MONGO_URL,
    db.databaseName,
    ROW_COUNT,
    FOREIGN_ROWS,
  );
  const startedAt = performance.now();
  const hasAllMessages = async (): Promise<boolean> =>
    (await fixture.channel.checkQueue(DEBEZIUM_QUEUE)).messageCount >= ROW_COUNT;
  await waitFor(hasAllMessages, {
    deadlineMs: 120_000,
    message: "all rows from Debezium",
  });
  const result = computeRate(ROW_COUNT, startedAt);
  await inserted;
  await resetOutbox(fixture, DEBEZIUM);
  await fixture.channel.purgeQueue(DEBEZIUM_QUEUE);
  return { rate: result };
}

/**
 * Empties a database's outbox by dropping the collection and creating its indexes again. Deleting the rows would take
 * as long as the measurement, and would leave oplog entries that the next variant has to read.
 */
async function resetOutbox(fixture: Fixture, name: string): Promise<void> {
  await fixture.database(name).dropCollection("outbox");
  await fixture.prepareDatabase(name);
}
