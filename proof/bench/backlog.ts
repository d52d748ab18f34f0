import { setTimeout as delay } from "node:timers/promises";
import type { Db, Timestamp } from "mongodb";
import { newId } from "#backbone/basics";
import { LEASE_ID, type LeaseDoc, OUTBOX } from "#backbone/operations";
import { retentionOf } from "#shared/node/backbone";
import { compileCacheOf } from "../../cli/supervisor/nodes.ts";
import { RECEIPTS, type Receipt } from "../../mixins/outbox/receipts.ts";
import { countWaiting } from "../../mixins/outbox/waiting-rows.ts";
import { ensureBackboneIndexes } from "../../mixins/service/indexes.ts";
import type { World } from "../world/cluster.ts";
import { memoryOf } from "../world/deployed.ts";
import { rssOf } from "../world/figures.ts";
import { startNode } from "../world/node-process.ts";
import { unpublished } from "../world/outbox.ts";
import { ROOT } from "../world/root.ts";
import { waitFor } from "../world/waits.ts";
import type { Bench, Figures } from "./lib/bench.ts";
import { child } from "./lib/children.ts";
import { insertRows } from "./lib/insert-worker.ts";
import { openQueues } from "./lib/queues.ts";
import { figure, type Round } from "./lib/summary.ts";
import { openWorld } from "./lib/world.ts";

const POLL_MS = 250;
const HOUR_MS = 3_600_000;
/** The compile cache is used as in the image. The first, unmeasured start fills it. */
const COMPILE_CACHE = compileCacheOf(ROOT);
/** This event reaches one queue only, because only the event log consumes it. */
const EVENT = "ticket.closed";
/** These rows are drained before timing starts, because the JIT still compiles during a process's first seconds. */
const WARM_UP = 30_000;
/** Smaller backlogs are drained several times and the median counts, because one server pause can halve their rate. */
const LEAST_ROWS = 50_000;

const drains = (round: Round): string[] =>
  Object.keys(round).filter((name) => name.startsWith("backlog"));
const over = (round: Round, metric: string): number[] =>
  drains(round).map((name) => figure(round, name, metric));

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
      value: (r) => Math.min(...over(r, "rate")) / Math.max(...over(r, "rate")),
      atLeast: 0.9,
    },
    {
      // Both quarters come from the same run and process, so only the size of the backlog differs.
      name: "last quarter of the largest backlog, of its first quarter",
      value: (r) =>
        (over(r, "last quarter").at(-2) ?? Number.NaN) /
        (over(r, "first quarter").at(-2) ?? Number.NaN),
      atLeast: 0.9,
    },
    {
      name: "most RSS of the relay's process, MB",
      value: (r) => Math.max(...over(r, "rss most")),
      atMost: 150,
    },
    {
      name: "RSS at the largest backlog, of that at the smallest",
      value: (r) =>
        (over(r, "rss most").at(-2) ?? Number.NaN) /
        (over(r, "rss most")[0] ?? Number.NaN),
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
    // The relay runs once to get a checkpoint. Later rows are then read as a backlog, not by a sweep.
    await withRelay(world, async () => {});
    const drain = (rows: number, beside: number) => () =>
      drainBacklog(world, rows, beside);
    const besides = sizes[Math.min(1, sizes.length - 1)] as number;
    const variants = [
      ...sizes.map((rows) => ({
        name: `backlog ${rows.toLocaleString("en")}`,
        measure: drain(rows, 0),
      })),
      {
        name: `backlog ${besides.toLocaleString("en")} beside ${published.toLocaleString("en")} published`,
        measure: drain(besides, published),
      },
    ];
    return { variants, close: () => world.dispose() };
  },
};

/** A process that runs only the relay, and holds the lease or waits for it. */
interface RelayProcess {
  pid: number;
  /** Takes the lease away, as another replica would. */
  standBy: () => Promise<void>;
  goOn: () => Promise<void>;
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
  const node = await startNode(world, { ...settings, ...memoryOf("relay") });
  const stop = child(node.stop);
  try {
    const leases = world.client
      .db(`${world.env.DB_PREFIX}_relay`)
      .collection<LeaseDoc>("leases");
    const held = () => leases.findOne({ expiresAt: { $gt: new Date() } });
    await waitFor(held, {
      deadlineMs: 90_000,
      message: `a relay that holds the lease\n${node.logs()}`,
    });
    const grant = async (until: Date): Promise<void> =>
      void (await leases.updateOne(
        { _id: LEASE_ID },
        { $set: { holder: "bench", expiresAt: until }, $inc: { epoch: 1 } },
      ));
    return await work({
      pid: node.child.pid as number,
      standBy: async () => {
        await grant(new Date(Date.now() + HOUR_MS));
        // The relay notices the loss within one lease period.
        await delay(world.env.RELAY_LEASE_MS);
      },
      goOn: () => grant(new Date()),
    });
  } finally {
    await stop();
  }
}

/** Inserts a backlog while the relay stands by, then drains it. The rate comes from the dates of the receipts. */
async function drainBacklog(
  world: World,
  rows: number,
  published: number,
): Promise<Figures> {
  const db = world.client.db(`${world.env.DB_PREFIX}_tickets`);
  const insert = async (count: number): Promise<void> =>
    (await insertRows(world.env.MONGO_URL, db.databaseName, count, { eventType: EVENT }))
      .inserted;
  const queues = await openQueues(world);
  try {
    return await withRelay(world, async (relay) => {
      await insert(WARM_UP);
      await watchDrain(db, relay.pid, queues.purge);
      const drains: (Figures & { rate: number })[] = [];
      while (drains.length * rows < LEAST_ROWS) {
        await relay.standBy();
        await insert(published);
        await receiveAll(db);
        const since = new Date();
        await insert(rows);
        await relay.goOn();
        const rss = await watchDrain(db, relay.pid, queues.purge);
        drains.push({ ...(await ratesOf(db, since)), ...rss });
      }
      return drains.sort((a, b) => a.rate - b.rate)[
        Math.floor(drains.length / 2)
      ] as Figures;
    });
  } finally {
    await queues.close();
    // Dropping is faster than deleting a million rows, and does not load the relay's change stream.
    await Promise.all([OUTBOX, RECEIPTS].map((name) => db.collection(name).drop()));
    await ensureBackboneIndexes(db, retentionOf(world.env));
  }
}

/** Writes receipts as if the relay had published every row. */
async function receiveAll(db: Db): Promise<void> {
  const receipts = db.collection<Receipt>(RECEIPTS);
  const rows = await unpublished(db);
  const upTo = (await db.admin().command({ ping: 1 })).operationTime as Timestamp;
  for (let at = 0; at < rows.length; at += 1_000) {
    const batch = { rows: rows.slice(at, at + 1_000), upTo, epoch: 0, at: new Date() };
    await receipts.insertOne({ _id: newId(), ...batch });
  }
}

/** Computes rates from the receipts after `since`. A batch has one date, so timing begins at the first batch. */
async function ratesOf(db: Db, since: Date): Promise<Figures & { rate: number }> {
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
  const momentOf = (rank: number): number => {
    let passed = 0;
    for (const { at, rows } of batches) {
      passed += rows;
      if (passed > rank) return at;
    }
    throw new Error("Nothing was published.");
  };
  const between = (from: number, to: number): number => {
    const [begin, end] = [momentOf(from), momentOf(to)];
    const counted = batches
      .filter(({ at }) => at > begin && at <= end)
      .reduce((sum, { rows }) => sum + rows, 0);
    return counted / ((end - begin) / 1000);
  };
  const quarter = Math.floor(total / 4);
  return {
    rate: between(0, total - 1),
    "first quarter": between(0, quarter),
    "last quarter": between(total - 1 - quarter, total - 1),
  };
}

/** Waits until the outbox is drained, and returns the relay's memory in megabytes. */
async function watchDrain(
  db: Db,
  pid: number,
  purge: () => Promise<void>,
): Promise<{ "rss most": number; "rss begin": number }> {
  const begin = rssOf(pid);
  let most = begin;
  for (let turn = 1; ; turn++) {
    most = Math.max(most, rssOf(pid));
    if ((await countWaiting(db, 1)) === 0) break;
    // The queues are purged so that a full broker does not slow the relay down.
    if (turn % 4 === 0) await purge();
    await delay(POLL_MS);
  }
  return { "rss most": most, "rss begin": begin };
}
