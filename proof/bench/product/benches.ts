/** What the whole product costs, with `--against` beside another commit. Processor time and counts bear a noisy machine. */
import { setTimeout as delay } from "node:timers/promises";
import { lazy } from "#shared/flow/lazy";
import { rssOf } from "../../world/figures.ts";
import type { Bench, Figures } from "../lib/bench.ts";
import { figure } from "../lib/summary.ts";
import { THIS_CODE } from "./checkout.ts";
import { type Estate, HITS } from "./estate.ts";
import type { Spent } from "./installation.ts";
import { ofTheOther, onEachSide, type Side, sidesOf } from "./sides.ts";

const BURST = 640;
const OPENINGS = 40;
/** Everything that is repeated happens at least once in this time. */
const IDLE_S = 60;

const timesIn = (unit: string) => ({
  all: unit,
  node: unit,
  mongod: unit,
  RabbitMQ: unit,
});

/** The cost of one of `count` units of work, with its commands as a breakdown. */
function costOfOne({ ms, commands }: Spent, count: number): Figures {
  const sum = Object.values(commands).reduce((all, one) => all + one, 0);
  const all = Object.entries({ ...ms, commands: sum, ...commands });
  return Object.fromEntries(all.map(([name, value]) => [name, value / count]));
}

async function steadily(estate: Estate, rate: number, minutes: number): Promise<Figures> {
  const seconds = minutes * 60;
  const count = Math.round(rate * seconds);
  let tookMs = Number.NaN;
  const spent = await estate.installation.spentOn(async () => {
    tookMs = await estate.reportSteadily(rate, seconds);
  });
  return { ...costOfOne(spent, count), answered: (count * 1_000) / tookMs };
}

export const reads: Bench = {
  id: "reads",
  title: `Processor time of an app's reads: me, tickets, notifications, posts, and a search with ${HITS} hits`,
  units: { ...timesIn("ms"), commands: "" },
  goals: [
    {
      name: "Processor time, relative to the other commit",
      value: ofTheOther("all"),
      atMost: 1,
    },
  ],
  limit:
    "About twenty small commands, and the search, for which MongoDB fetches and groups 500 hits. Only the twenty " +
    "that are shown reach the node whole.",
  open: (options) =>
    onEachSide(options, async (estate) => {
      const spent = await estate.installation.spentOn(async () => {
        for (let n = 0; n < OPENINGS; n++) await estate.openApp();
      });
      return costOfOne(spent, OPENINGS);
    }),
};

export const ticket: Bench = {
  id: "ticket",
  title: "Processor time of a ticket with all its effects, when 15 a second are sent",
  units: { ...timesIn("ms"), commands: "", answered: "tickets/s" },
  warmUp: false,
  goals: [
    {
      name: "Processor time, relative to the other commit",
      value: ofTheOther("all"),
      atMost: 1,
    },
  ],
  limit:
    "The number of transactions: each wakes the node, MongoDB, its journal and RabbitMQ. Consumers therefore wait " +
    "0.1 s (streams), 0.25 s (notifications of tickets, search, triage) or 0.5 s (event log, webhooks) for further " +
    "events. A ticket that comes alone shares nothing, and costs more.",
  open: (options) => onEachSide(options, (one) => steadily(one, 15, options.minutes)),
};

export const commands: Bench = {
  id: "commands",
  title:
    "Commands to MongoDB for a ticket with all its effects, when 50 a second are sent",
  units: { commands: "", ...timesIn("ms"), answered: "tickets/s" },
  maxRounds: 1,
  warmUp: false,
  goals: [
    {
      name: "Commands for a ticket",
      value: (round) => figure(round, THIS_CODE.name, "commands"),
      atMost: 25,
    },
  ],
  limit:
    "Creating the ticket takes up to five: two reads, its number, one write and the commit. Its effects share " +
    "theirs with other tickets, the more the busier the machine is.",
  open: (options) => onEachSide(options, (one) => steadily(one, 50, options.minutes)),
};

export const burst: Bench = {
  id: "burst",
  title: `A burst of ${BURST} tickets from 16 clients, until the last effect`,
  units: { rate: "tickets/s", ...timesIn("ms"), commands: "" },
  warmUp: false,
  goals: [
    {
      name: "Rate, relative to the other commit",
      value: ofTheOther("rate"),
      atLeast: 1.3,
    },
  ],
  limit:
    "What tickets cannot share: the request, and some fifty documents ([decision 15](adr/0015-every-delivery-has-an-inbox-" +
    "entry.md) lists them). The profile is flat: the node and MongoDB each take about 45 % of the processor time. " +
    "The indexes over the text's words, and reading it for danger and triage, each take about 5 %.",
  open: (options) =>
    onEachSide(options, async (estate) => {
      let tookMs = Number.NaN;
      const spent = await estate.installation.spentOn(async () => {
        tookMs = await estate.reportAtOnce(BURST);
      });
      return { rate: (BURST * 1_000) / tookMs, ...costOfOne(spent, BURST) };
    }),
};

const [SHORT, LONG] = [`${BURST} tickets`, `${3 * BURST} tickets`];

export const memory: Bench = {
  id: "memory",
  title: "Memory of a node with every service during a burst",
  units: { "most RSS": "MB" },
  maxRounds: 1,
  warmUp: false,
  goals: [
    {
      name: "Most RSS, MB",
      value: (r) => Math.max(figure(r, SHORT, "most RSS"), figure(r, LONG, "most RSS")),
      atMost: 400,
    },
    {
      name: "RSS in the long burst, relative to the short one",
      value: (r) => figure(r, LONG, "most RSS") / figure(r, SHORT, "most RSS"),
      atMost: 1.1,
    },
  ],
  limit:
    "The code of all services, and the heap's room for young objects, which saves collections. A backlog waits in " +
    "RabbitMQ.",
  async open(options) {
    const [{ estate }] = (await sidesOf(options)) as [Side];
    const during = async (count: number): Promise<Figures> => {
      let most = 0;
      const looking = setInterval(() => {
        most = Math.max(most, rssOf(estate.installation.pid));
      }, 100);
      await estate.reportAtOnce(count).finally(() => clearInterval(looking));
      return { "most RSS": most };
    };
    const variants = [
      { name: SHORT, measure: () => during(BURST) },
      { name: LONG, measure: () => during(3 * BURST) },
    ];
    return { variants, close: async () => {} };
  },
};

export const idle: Bench = {
  id: "idle",
  title: "Processor time of an idle installation",
  units: { ...timesIn("% of a core"), commands: "a second" },
  maxRounds: 1,
  warmUp: false,
  goals: [
    {
      name: "Processor time, relative to the other commit",
      value: ofTheOther("all"),
      atMost: 1,
    },
  ],
  limit:
    "What the two servers and Node.js use by themselves, and the relay, which renews its lease and sweeps all " +
    "outboxes twice a minute.",
  async open(options) {
    const sides = await sidesOf(options);
    await Promise.all(sides.map(({ estate }) => estate.installation.checkpoint()));
    const seconds = options.quick ? IDLE_S / 4 : IDLE_S;
    // Idle installations do not disturb each other, so they share their minute.
    const together = lazy(() =>
      Promise.all(
        sides.map(({ estate }) =>
          estate.installation.spentOn(() => delay(seconds * 1_000)),
        ),
      ),
    );
    const variants = sides.map(({ name }, at) => ({
      name,
      async measure(): Promise<Figures> {
        const spent = (await together())[at] as Spent;
        const shares = Object.entries(spent.ms).map(([of, ms]) => [
          of,
          ms / seconds / 10,
        ]);
        return { ...costOfOne(spent, seconds), ...Object.fromEntries(shares) };
      },
    }));
    return { variants, close: async () => {} };
  },
};
