/**
 * The benchmarks of the whole product. With `--against`, they compare it with another commit. They mainly report
 * processor time and counts, which stay reliable on a busy machine.
 */
import { setTimeout as delay } from "node:timers/promises";
import { percentile, readRssMb } from "#harness/figures";
import { lazy } from "#shared/flow/lazy";
import type { Bench, Figures, Goal } from "../lib/bench.ts";
import { MAX_CONNECTIONS } from "../lib/load.ts";
import { getFigure } from "../lib/summary.ts";
import { CURRENT_CODE } from "./checkout.ts";
import type { ResourceUsage } from "./installation.ts";
import {
  type BenchTarget,
  createTargetVariants,
  getTargets,
  relativeToOtherCommit,
} from "./targets.ts";
import { SEARCH_HITS, type Workload } from "./workload.ts";

const BURST_TICKETS = 640;
const APP_OPENINGS = 40;
/** How long an idle installation is measured. Every periodic task runs at least once in this time. */
const IDLE_SECONDS = 60;

const buildTimeUnits = (unit: string) => ({
  all: unit,
  node: unit,
  mongod: unit,
  RabbitMQ: unit,
});

/**
 * Divides the measured processor times and MongoDB commands by `count`, to get the cost of one unit of work, such as
 * one ticket. The result has both the total of the commands and the count of each command.
 */
function computeCostPerUnit({ ms, commands }: ResourceUsage, count: number): Figures {
  const commandCount = Object.values(commands).reduce((total, calls) => total + calls, 0);
  const totals = Object.entries({ ...ms, commands: commandCount, ...commands });
  return Object.fromEntries(totals.map(([name, value]) => [name, value / count]));
}

async function measureSteadyLoad(
  workload: Workload,
  rate: number,
  minutes: number,
): Promise<Figures> {
  const seconds = minutes * 60;
  const count = Math.round(rate * seconds);
  let tookMs = Number.NaN;
  const usage = await workload.installation.measureUsage(async () => {
    tookMs = await workload.reportSteadily(rate, seconds);
  });
  return { ...computeCostPerUnit(usage, count), answered: (count * 1_000) / tookMs };
}

export const reads: Bench = {
  id: "reads",
  title: `A resident opens the app, which makes five requests: their profile, tickets, notifications, posts, and a search with ${SEARCH_HITS} hits. The figures are for all five together`,
  headline: "Processor time when a resident opens the app",
  units: { ...buildTimeUnits("ms"), commands: "" },
  goals: [
    {
      name: "Processor time, relative to the other commit",
      value: relativeToOtherCommit("all"),
      atMost: 1,
    },
  ],
  limit:
    "The requests need 16 small commands to MongoDB, and background work adds about one. For the search, MongoDB also fetches and groups 500 hits. It sends only the twenty that are shown to the node in full.",
  open: (options) =>
    createTargetVariants(options, async (workload) => {
      const usage = await workload.installation.measureUsage(async () => {
        for (let n = 0; n < APP_OPENINGS; n++) await workload.openApp();
      });
      return computeCostPerUnit(usage, APP_OPENINGS);
    }),
};

export const ticket: Bench = {
  id: "ticket",
  title:
    "Residents report 15 tickets a second. The figures are for one ticket with [all its effects](#method)",
  headline: "Processor time for a ticket with all its effects",
  units: { ...buildTimeUnits("ms"), commands: "", answered: "tickets/s" },
  warmUp: false,
  goals: [
    {
      name: "Processor time, relative to the other commit",
      value: relativeToOtherCommit("all"),
      atMost: 1,
    },
  ],
  limit:
    "The number of transactions decides the cost, because each one wakes the node, MongoDB with its journal, and RabbitMQ. Consumers therefore wait briefly, to handle several events in one transaction: 0.1 s for streams, 0.25 s for ticket notifications, search and triage, and 0.5 s for the event log and webhooks. A ticket that arrives alone shares no transaction, and costs more.",
  open: (options) =>
    createTargetVariants(options, (workload) =>
      measureSteadyLoad(workload, 15, options.minutes),
    ),
};

export const commands: Bench = {
  id: "commands",
  title:
    "Residents try to report 50 tickets a second. We count the commands to MongoDB for one ticket with all its effects",
  units: { commands: "", ...buildTimeUnits("ms"), answered: "tickets/s" },
  warmUp: false,
  goals: [
    {
      name: "Commands for a ticket",
      value: (round) => getFigure(round, CURRENT_CODE.name, "commands"),
      atMost: 25,
    },
  ],
  limit:
    "Creating the ticket takes up to five commands: two reads, one to get its number, one write and the commit. Its effects share their commands with those of other tickets. The busier the machine is, the more they share.",
  open: (options) =>
    createTargetVariants(options, (workload) =>
      measureSteadyLoad(workload, 50, options.minutes),
    ),
};

export const burst: Bench = {
  id: "burst",
  title: `16 clients report ${BURST_TICKETS} tickets as fast as they can. We measure until the last effect is stored. Processor time and commands are for one ticket`,
  headline: "Tickets that the whole product completes in a burst",
  units: { rate: "tickets/s", ...buildTimeUnits("ms"), commands: "" },
  warmUp: false,
  goals: [
    {
      name: "Rate, relative to the other commit",
      value: relativeToOtherCommit("rate"),
      atLeast: 1.3,
    },
  ],
  limit:
    "Each ticket needs its own request and [about fifty documents](adr/0015-every-delivery-has-an-inbox-entry.md), which batches can't save. No single step stands out: the node and MongoDB each take about 45 % of the processor time. Indexing the ticket's words takes about 5 %, and so does checking its text for danger and triage.",
  open: (options) =>
    createTargetVariants(options, async (workload) => {
      let tookMs = Number.NaN;
      const usage = await workload.installation.measureUsage(async () => {
        tookMs = await workload.reportBurst(BURST_TICKETS);
      });
      return {
        rate: (BURST_TICKETS * 1_000) / tookMs,
        ...computeCostPerUnit(usage, BURST_TICKETS),
      };
    }),
};

const OVERLOAD_FACTOR = 3;
const OVERLOAD_SECONDS = 20;

const getOwnFigure =
  (metric: string): Goal["value"] =>
  (round) =>
    getFigure(round, CURRENT_CODE.name, metric);

export const overload: Bench = {
  id: "overload",
  title: `For ${OVERLOAD_SECONDS} seconds, residents offer ${OVERLOAD_FACTOR} times as many tickets as a burst has just completed, over ${MAX_CONNECTIONS} connections that are already open. Nobody repeats a failed request. "accepted" counts until the last response, and "completed" until the last effect`,
  units: {
    accepted: "tickets/s",
    completed: "tickets/s",
    burst: "tickets/s",
    p99: "ms",
    failed: "requests",
    "failed, but stored": "requests",
  },
  maxRounds: 3,
  warmUp: false,
  goals: [
    {
      name: "Accepted tickets, relative to the rate of the burst",
      value: (round) => getOwnFigure("accepted")(round) / getOwnFigure("burst")(round),
      atLeast: 0.8,
    },
    {
      name: "Time of the slowest 1 % of responses, in ms",
      value: getOwnFigure("p99"),
      atMost: 3_000,
    },
    {
      name: "Failed requests that were stored, in %",
      value: (round) =>
        (100 * getOwnFigure("failed, but stored")(round)) /
        Math.max(1, getOwnFigure("failed")(round)),
      atMost: 1,
    },
  ],
  open: (options) =>
    createTargetVariants(options, async (workload) => {
      const burst = (BURST_TICKETS * 1_000) / (await workload.reportBurst(BURST_TICKETS));
      const seconds = options.quick ? OVERLOAD_SECONDS / 4 : OVERLOAD_SECONDS;
      const result = await workload.offer(OVERLOAD_FACTOR * burst, seconds);
      const { durations, failed } = result;
      const accepted = durations.length - failed;
      return {
        accepted: (accepted * 1_000) / result.tookMs,
        completed: (accepted * 1_000) / result.lastEffectMs,
        burst,
        p99: percentile(durations, 0.99),
        failed,
        "failed, but stored": result.storedAlthoughFailed,
      };
    }),
};

const [SHORT_BURST, LONG_BURST] = [
  `${BURST_TICKETS} tickets`,
  `${3 * BURST_TICKETS} tickets`,
];

export const memory: Bench = {
  id: "memory",
  title:
    "We measure the highest memory use (resident set size, RSS) of a node with all services, during a short and a long burst of tickets",
  headline: "Memory of a node with all services during that burst",
  units: { "most RSS": "MB" },
  maxRounds: 1,
  warmUp: false,
  goals: [
    {
      name: "Highest memory use, in MB",
      value: (round) =>
        Math.max(
          getFigure(round, SHORT_BURST, "most RSS"),
          getFigure(round, LONG_BURST, "most RSS"),
        ),
      atMost: 400,
    },
    {
      name: "Memory use in the long burst, relative to the short one",
      value: (round) =>
        getFigure(round, LONG_BURST, "most RSS") /
        getFigure(round, SHORT_BURST, "most RSS"),
      atMost: 1.1,
    },
  ],
  limit:
    "The memory holds the code of all services, and a large heap area for new objects, which makes garbage collections rarer. A backlog does not add to it, because it waits in RabbitMQ.",
  async open(options) {
    const [{ workload }] = (await getTargets(options)) as [BenchTarget];
    const measureMaxRss = async (count: number): Promise<Figures> => {
      let maxRss = 0;
      const sampler = setInterval(() => {
        maxRss = Math.max(maxRss, readRssMb(workload.installation.pid));
      }, 100);
      await workload.reportBurst(count).finally(() => clearInterval(sampler));
      return { "most RSS": maxRss };
    };
    const variants = [
      { name: SHORT_BURST, measure: () => measureMaxRss(BURST_TICKETS) },
      { name: LONG_BURST, measure: () => measureMaxRss(3 * BURST_TICKETS) },
    ];
    return { variants, close: async () => {} };
  },
};

export const idle: Bench = {
  id: "idle",
  title: "We measure the processor time of an installation that gets no requests",
  headline: "Processor time of an idle installation",
  units: { ...buildTimeUnits("% of a core"), commands: "a second" },
  maxRounds: 1,
  warmUp: false,
  goals: [
    {
      name: "Processor time, relative to the other commit",
      value: relativeToOtherCommit("all"),
      atMost: 1,
    },
  ],
  limit:
    "The two servers and Node.js use some time even without work. The relay also renews its lease, and searches all outboxes for missed events twice a minute.",
  async open(options) {
    const targets = await getTargets(options);
    await Promise.all(targets.map(({ workload }) => workload.installation.checkpoint()));
    const seconds = options.quick ? IDLE_SECONDS / 4 : IDLE_SECONDS;
    // The installations are measured at the same time to save time, because idle installations don't disturb each
    // other.
    const measureAll = lazy(() =>
      Promise.all(
        targets.map(({ workload }) =>
          workload.installation.measureUsage(() => delay(seconds * 1_000)),
        ),
      ),
    );
    const variants = targets.map(({ name }, index) => ({
      name,
      async measure(): Promise<Figures> {
        const usage = (await measureAll())[index] as ResourceUsage;
        const shares = Object.entries(usage.ms).map(([processName, ms]) => [
          processName,
          ms / seconds / 10,
        ]);
        return { ...computeCostPerUnit(usage, seconds), ...Object.fromEntries(shares) };
      },
    }));
    return { variants, close: async () => {} };
  },
};
