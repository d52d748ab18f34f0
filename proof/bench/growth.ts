/** What reading costs as an installation grows. Both sizes run in this process, on the same servers. */

import type { World } from "../world/cluster.ts";
import { type History, numbers, startHistory } from "../world/history/history.ts";
import { ask, nameOf, type Question, questionsOf } from "../world/history/questions.ts";
import { copiesOf, store, takeStock } from "../world/history/stock.ts";
import { type Rest, startProduct } from "../world/product.ts";
import type { Bench, Figures, Goal } from "./lib/bench.ts";
import { child } from "./lib/children.ts";
import { processorMs } from "./lib/cost.ts";
import { figure } from "./lib/summary.ts";
import { openWorld } from "./lib/world.ts";

/** The smaller history fills pages of this size. */
const PAGE = 10;
/** Linux counts the processor time of mongod in steps of 10 ms. */
const LEAST_REQUESTS = 100;
const KINDS = ["lists", "search", "desk", "reports"] as const;

/** Exports may be asked for only a few times a minute otherwise. */
export const openUnlimited = (): Promise<World> =>
  openWorld({ RATE_LIMIT_PER_MINUTE: 0 });

/** @returns the processor time of a request, in this process and in mongod */
export async function msOfOne(
  { client }: World,
  requests: readonly (() => Promise<{ status: number }>)[],
): Promise<number> {
  const { pid } = await client.db("admin").command({ serverStatus: 1 });
  const spent = (): number => processorMs(process.pid) + processorMs(Number(pid));
  const times = Math.ceil(LEAST_REQUESTS / requests.length);
  const before = spent();
  for (let n = 0; n < times; n++)
    for (const request of requests) {
      const { status } = await request();
      if (status !== 200) throw new Error(`A request was answered with ${status}.`);
    }
  return (spent() - before) / (times * requests.length);
}

export const ratio = (
  metric: string,
  large: string,
  small: string,
  atMost: number,
): Goal => ({
  name: `Time for ${metric} with ${large}, relative to ${small}`,
  value: (round) => figure(round, large, metric) / figure(round, small, metric),
  atMost,
});

/** What the operators count over the whole installation is left out, and so are single resources. */
function kindOf({ route, asker }: Question): (typeof KINDS)[number] | undefined {
  if (route.path === "/search") return "search";
  if (route.path === "/tickets") return "desk";
  if (route.inQuery.includes("cursor")) return "lists";
  return asker === "admin" || route.path.endsWith("}") ? undefined : "reports";
}

interface Size {
  readonly buildings: number;
  readonly years: number;
}
const nameOfSize = ({ buildings, years }: Size): string =>
  `${buildings} buildings, ${12 * years} months`;

async function grownTo(size: Size) {
  const world = await openUnlimited();
  const history = await startHistory(world);
  const closeHistory = child(history.close);
  await history.reachBack(12 * size.years);
  await history.addBuildings(size.buildings - 1);
  await signIn(history);
  const close = (): Promise<void> => world.dispose().finally(closeHistory);
  const questions = await questionsOf(history, PAGE);
  return { name: nameOfSize(size), world, history, questions, close };
}

/** Filling a large history outlasts an access token. */
const signIn = ({ till, people }: History): Promise<void> =>
  till.rest.renew(...Object.values(people));

const growthOf = (id: string, small: Size, large: Size): Bench => ({
  id,
  title:
    "We call every list, search and report in a small installation, and in one with ten times as many months of building history. The figures are the average processor time of a request, in the node and MongoDB together. *Desk* is the list of tickets",
  units: Object.fromEntries(KINDS.map((kind) => [kind, "ms"])),
  maxRounds: 3,
  // Finding the questions has asked them all.
  warmUp: false,
  goals: KINDS.map((kind) => ratio(kind, nameOfSize(large), nameOfSize(small), 1.5)),
  limit:
    "A list reads one page of rows through an index, however much else is stored. A search ranks the newest 500 hits. Exports and totals read all the data that they cover, so [these requests](../operators/scaling.md#reads) get slower as a building's own history grows.",
  async open() {
    const sides = [await grownTo(small), await grownTo(large)];
    const names = sides.map(({ questions }) => new Set(questions.map(nameOf)));
    const isCommon = (one: Question): boolean =>
      names.every((all) => all.has(nameOf(one)));
    const variants = sides.map(({ name, world, history, questions }) => ({
      name,
      async measure(): Promise<Figures> {
        await signIn(history);
        const figures: Record<string, number> = {};
        for (const kind of KINDS) {
          const asked = questions.filter((one) => kindOf(one) === kind && isCommon(one));
          const requests = asked.map((one) => () => ask(history, one));
          figures[kind] = await msOfOne(world, requests);
        }
        return figures;
      },
    }));
    return {
      variants,
      notes: sides.map(
        ({ name, history }) =>
          `${name}: ${history.size().toLocaleString("en")} documents.`,
      ),
      close: async () => void (await Promise.all(sides.map(({ close }) => close()))),
    };
  },
});

export const growth = growthOf(
  "growth",
  { buildings: 3, years: 1 },
  { buildings: 10, years: 3 },
);

export const growthAtFullSize = growthOf(
  "growth100",
  { buildings: 30, years: 1 },
  { buildings: 100, years: 3 },
);

const DESKS = [100, 10_000] as const;
const REPORTED = 10;
const nameOfDesk = (tickets: number): string => `${tickets.toLocaleString("en")} tickets`;

/** @returns the request for the first page of a new building's desk, which has so many open tickets */
async function deskWith(world: World, rest: Rest, tickets: number) {
  const admin = await rest.admin();
  const { buildingId, unitId, manager } = await rest.newBuilding(admin, `Of${tickets}`);
  const shared = new Set([buildingId, unitId, manager.id]);
  for (const n of numbers(0, REPORTED)) {
    const fault = {
      unitId,
      category: "other",
      title: `Tap ${n}`,
      description: "It drips.",
    };
    await rest.ok(201, rest.as(manager).post("/tickets", fault));
  }
  await world.settled();
  const reported = (await takeStock(world))
    .filter(({ collection }) => collection.collectionName === "tickets")
    .map((shelf) => ({
      ...shelf,
      documents: shelf.documents.filter((one) => one.buildingId === buildingId),
    }));
  const moves = numbers(1, tickets / REPORTED).map((mark) => ({
    mark,
    monthsBack: mark % 36,
    shared,
  }));
  await store(copiesOf(reported, moves, new Date()));
  const query = `buildingId=${buildingId}&status=open,in_progress&sort=due&limit=50`;
  return () => rest.as(manager).get(`/tickets?${query}`);
}

export const desk: Bench = {
  id: "desk",
  title: "Processor time of the desk's first page",
  units: { page: "ms" },
  goals: [ratio("page", nameOfDesk(DESKS[1]), nameOfDesk(DESKS[0]), 1.2)],
  limit: "The 50 tickets that are shown. An index has them in their order.",
  async open() {
    const world = await openUnlimited();
    const { rest } = await startProduct(world);
    const variants = [];
    for (const tickets of DESKS) {
      const firstPage = await deskWith(world, rest, tickets);
      const measure = async () => ({ page: await msOfOne(world, [firstPage]) });
      variants.push({ name: nameOfDesk(tickets), measure });
    }
    return { variants, close: world.dispose };
  },
};
