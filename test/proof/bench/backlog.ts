import { setTimeout as delay } from "node:timers/promises";
import type { Db, Timestamp } from "mongodb";
import { newId } from "#backbone/basics";
import { LEASE_ID, type LeaseDoc, OUTBOX } from "#backbone/operations";
import type { World } from "#harness/cluster";
import { readMemorySettings } from "#harness/deployed";
import { readRssMb } from "#harness/figures";
import { startNode } from "#harness/node-process";
import { listUnpublishedIds } from "#harness/outbox";
import { ROOT } from "#harness/root";
import { waitFor } from "#harness/waits";
import { getRetentionSettings } from "#shared/node/backbone";
import { getCompileCacheDir } from "../../../cli/supervisor/nodes.ts";
import { RECEIPTS, type Receipt } from "../../../mixins/outbox/receipts.ts";
import { countPendingRows } from "../../../mixins/outbox/waiting-rows.ts";
import { ensureBackboneIndexes } from "../../../mixins/service/indexes.ts";
import type { Bench, Figures } from "./lib/bench.ts";
import { registerCleanup } from "./lib/cleanups.ts";
import { insertRows } from "./lib/insert-worker.ts";
import { openQueues } from "./lib/queues.ts";
import { getFigure, type Round } from "./lib/summary.ts";
import { openWorld } from "./lib/world.ts";

const POLL_MS = 250;
const HOUR_MS = 3_600_000;
/**
 * The folder of Node's compile cache, which the relay uses here as it does in the container image. The relay's first
 * start fills the cache, and is not measured.
 */
const COMPILE_CACHE = getCompileCacheDir(ROOT);
/** The type of the inserted events. Only the event log consumes this type, so each event is routed to just one queue. */
const EVENT_TYPE = "ticket.closed";
/**
 * The number of rows that the relay publishes before the timing starts, because the JIT compiler is still busy during a
 * process's first seconds.
 */
const WARM_UP_ROWS = 30_000;
/**
 * A backlog with fewer rows is measured repeatedly until this many rows are published, and the median counts. One pause
 * of a server could otherwise halve the measured rate.
 */
const MIN_TOTAL_ROWS = 50_000;

const listVariants = (round: Round): string[] =>
  Object.keys(round).filter((name) => name.startsWith("backlog"));
const collectFigures = (round: Round, metric: string): number[] =>
  listVariants(round).map((name) => getFigure(round, name, metric));

export const backlog: Bench = {
  id: "backlog",
  title: "growth: backlogs of the relay, published rows that stay in the outbox",
  units: {
    rate: "events/s",
    "first quarter": "events/s",
    "last quarter": "events/s",
    "rss most": "MB",
    "rss begin": "MB",
  },
  maxRounds: 1,
  warmUp: false,
  goals: [
    {
      name: "slowest drain of the fastest one, whatever the backlog and what lies beside it",
      value: (round) =>
        Math.min(...collectFigures(round, "rate")) /
        Math.max(...collectFigures(round, "rate")),
      atLeast: 0.9,
    },
    {
      // Compares the rate at the end of the largest backlog with the rate at its start. Both rates come from the same
      // process and measurement, so only the number of waiting rows differs.
      name: "last quarter of the largest backlog, of its first quarter",
      value: (round) =>
        (collectFigures(round, "last quarter").at(-2) ?? Number.NaN) /
        (collectFigures(round, "first quarter").at(-2) ?? Number.NaN),
      atLeast: 0.9,
    },
    {
      name: "most RSS of the relay's process, MB",
      value: (round) => Math.max(...collectFigures(round, "rss most")),
      atMost: 150,
    },
    {
      name: "RSS at the largest backlog, of that at the smallest",
      value: (round) =>
        (collectFigures(round, "rss most").at(-2) ?? Number.NaN) /
        (collectFigures(round, "rss most")[0] ?? Number.NaN),
      atMost: 1.25,
    },
  ],
  limit:
    "The relay shares two cores with mongod and RabbitMQ, and each of them needs about as much as it does. The first " +
    "seconds after a takeover are slow, which weighs most on the smallest backlog. An idle relay already takes 130 MB, " +
    "of which 37 are live heap.",
  async open({ backlog, published }) {
    const world = await openWorld();
    const sizes = [...backlog].sort((a, b) => a - b);
    // Runs the relay once, so that it saves its position in the change stream. It then reads the later rows from the
    // change stream, instead of finding them by searching the outbox.
    await withRelay(world, async () => {});
    const drain = (rows: number, publishedRows: number) => () =>
      drainBacklog(world, rows, publishedRows);
    const mediumSize = sizes[Math.min(1, sizes.length - 1)] as number;
    const variants = [
      ...sizes.map((rows) => ({
        name: `backlog ${rows.toLocaleString("en")}`,
        measure: drain(rows, 0),
      })),
      {
        name: `backlog ${mediumSize.toLocaleString("en")} beside ${published.toLocaleString("en")} published`,
        measure: drain(mediumSize, published),
      },
    ];
    return { variants, close: () => world.dispose() };
  },
};

/** A process that runs only the relay. The relay publishes only while it holds the lease, a lock that expires. */
interface RelayProcess {
  pid: number;
  /** Stops the relay from publishing by taking its lease away, as another relay would. */
  pause: () => Promise<void>;
  resume: () => Promise<void>;
}

async function withRelay<R>(
  world: World,
  work: (relay: RelayProcess) => Promise<R>,
): Promise<R> {
  const settings = {
    SERVICES: "relay",
    LOG_LEVEL: "warn",
    NODE_COMPILE_CACHE: COMPILE_CACHE,
  };
  const node = await startNode(world, { ...settings, ...readMemorySettings("relay") });
  const stop = registerCleanup(node.stop);
  try {
    const leases = world.client
      .db(`${world.env.DB_PREFIX}_relay`)
      .collection<LeaseDoc>("leases");
    const findActiveLease = () => leases.findOne({ expiresAt: { $gt: new Date() } });
    await waitFor(findActiveLease, {
      deadlineMs: 90_000,
      message: `a relay that holds the lease\n${node.logs()}`,
    });
    const takeLeaseUntil = async (until: Date): Promise<void> =>
      void (await leases.updateOne(
        { _id: LEASE_ID },
        { $set: { holder: "bench", expiresAt: until }, $inc: { epoch: 1 } },
      ));
    return await work({
      pid: node.child.pid as number,
      pause: async () => {
        await takeLeaseUntil(new Date(Date.now() + HOUR_MS));
        // Waits for one lease period, because the relay needs at most that long to notice that it has lost the lease.
        await delay(world.env.RELAY_LEASE_MS);
      },
      resume: () => takeLeaseUntil(new Date()),
    });
  } finally {
    await stop();
  }
}

/**
 * Inserts `rows` outbox rows while the relay is paused, and then measures how fast the relay publishes them.
 * @param published the number of already published rows that are also in the outbox
 */
async function drainBacklog(
  world: World,
  rows: number,
  published: number,
): Promise<Figures> {
  const db = world.client.db(`${world.env.DB_PREFIX}_tickets`);
  const insert = async (count: number): Promise<void> =>
    (
      await insertRows(world.env.MONGO_URL, db.databaseName, count, {
        eventType: EVENT_TYPE,
      })
    ).inserted;
  const queues = await openQueues(world);
  try {
    return await withRelay(world, async (relay) => {
      await insert(WARM_UP_ROWS);
      await watchDrain(db, relay.pid, queues.purge);
      const measurements: (Figures & { rate: number })[] = [];
      while (measurements.length * rows < MIN_TOTAL_ROWS) {
        await relay.pause();
        await insert(published);
        await markAllPublished(db);
        const since = new Date();
        await insert(rows);
        await relay.resume();
        const rss = await watchDrain(db, relay.pid, queues.purge);
        measurements.push({ ...(await computeRates(db, since)), ...rss });
      }
      return measurements.sort((a, b) => a.rate - b.rate)[
        Math.floor(measurements.length / 2)
      ] as Figures;
    });
  } finally {
    await queues.close();
    // The collections are dropped, because deleting a million rows would be slower and would add load to the relay's
    // change stream.
    await Promise.all([OUTBOX, RECEIPTS].map((name) => db.collection(name).drop()));
    await ensureBackboneIndexes(db, getRetentionSettings(world.env));
  }
}

/** Marks all outbox rows as published, by writing the receipts in which the relay would list them. */
async function markAllPublished(db: Db): Promise<void> {
  const receipts = db.collection<Receipt>(RECEIPTS);
  const rows = await listUnpublishedIds(db);
  const upTo = (await db.admin().command({ ping: 1 })).operationTime as Timestamp;
  for (let offset = 0; offset < rows.length; offset += 1_000) {
    const batch = {
      rows: rows.slice(offset, offset + 1_000),
      upTo,
      epoch: 0,
      at: new Date(),
    };
    await receipts.insertOne({ _id: newId(), ...batch });
  }
}

/**
 * Computes the events per second from the relay's receipts since `since`. A receipt lists a batch of published rows and
 * has one date for all of them, so the timing begins at the first receipt.
 */
async function computeRates(db: Db, since: Date): Promise<Figures & { rate: number }> {
  const receipts = await db
    .collection<Receipt>(RECEIPTS)
    .find({ at: { $gte: since } })
    .sort({ at: 1 })
    .toArray();
  const batches = receipts.map(({ at, rows }) => ({
    at: at.getTime(),
    rows: rows.length,
  }));
  const total = batches.reduce((sum, { rows }) => sum + rows, 0);
  const findPublishTime = (rank: number): number => {
    let rowsSoFar = 0;
    for (const { at, rows } of batches) {
      rowsSoFar += rows;
      if (rowsSoFar > rank) return at;
    }
    throw new Error("Nothing was published.");
  };
  const computeRateBetween = (from: number, to: number): number => {
    const [begin, end] = [findPublishTime(from), findPublishTime(to)];
    const rowCount = batches
      .filter(({ at }) => at > begin && at <= end)
      .reduce((sum, { rows }) => sum + rows, 0);
    return rowCount / ((end - begin) / 1000);
  };
  const quarter = Math.floor(total / 4);
  return {
    rate: computeRateBetween(0, total - 1),
    "first quarter": computeRateBetween(0, quarter),
    "last quarter": computeRateBetween(total - 1 - quarter, total - 1),
  };
}

/**
 * Waits until the relay has published all outbox rows. Returns the highest and the initial memory use (RSS) of the
 * relay's process, in megabytes.
 */
async function watchDrain(
  db: Db,
  pid: number,
  purge: () => Promise<void>,
): Promise<{ "rss most": number; "rss begin": number }> {
  const initialRss = readRssMb(pid);
  let maxRss = initialRss;
  for (let pollCount = 1; ; pollCount++) {
    maxRss = Math.max(maxRss, readRssMb(pid));
    if ((await countPendingRows(db, 1)) === 0) break;
    // Purges the queues about once a second, so that full queues in RabbitMQ don't slow the relay down.
    if (pollCount % 4 === 0) await purge();
    await delay(POLL_MS);
  }
  return { "rss most": maxRss, "rss begin": initialRss };
}
