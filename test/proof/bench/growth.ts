/**
 * Measures how the cost of reading grows with the amount of stored data. A small and a large installation both run in
 * this process, and use the same MongoDB and RabbitMQ.
 */

import type { World } from "#harness/cluster";
import { type History, range, startHistory } from "#harness/history/history";
import {
  describeRequest,
  discoverRequests,
  type ReadRequest,
  sendRequest,
} from "#harness/history/questions";
import { copySnapshot, insertSnapshot, takeSnapshot } from "#harness/history/stock";
import { type Rest, startProduct } from "#harness/product";
import type { Bench, Figures, Goal } from "./lib/bench.ts";
import { registerCleanup } from "./lib/cleanups.ts";
import { readProcessorMs } from "./lib/cost.ts";
import { seedCreditedFees } from "./lib/credited-fees.ts";
import { getFigure } from "./lib/summary.ts";
import { openWorld } from "./lib/world.ts";

/** The `limit` of list requests. It is so low that the smaller installation also has enough data for a full page. */
const PAGE_SIZE = 10;
/**
 * A measurement makes at least this many requests, because Linux counts mongod's processor time only in steps of 10 ms.
 */
const MIN_REQUESTS = 100;
const REQUEST_KINDS = ["lists", "search", "desk", "reports"] as const;
/** There are about 175 reports, and the time of a single pass through them varies by half from round to round. */
const REQUESTS_PER_KIND = 700;
const FEE_JOBS = ["corrections", "phone"] as const;
const FEE_JOB_REPETITIONS = 20;

/** Creates a test environment without the general rate limit, which would allow only a few exports a minute. */
export const openWorldWithoutRateLimit = (): Promise<World> =>
  openWorld({ RATE_LIMIT_PER_MINUTE: 0 });

/**
 * Sends the requests repeatedly, one at a time.
 * @returns the average processor time of a request in milliseconds, in this process and in mongod together
 */
export async function measureCpuMsPerRequest(
  { client }: World,
  requests: readonly (() => Promise<{ status: number }>)[],
  minRequests = MIN_REQUESTS,
): Promise<number> {
  const { pid } = await client.db("admin").command({ serverStatus: 1 });
  const readCpuMs = (): number =>
    readProcessorMs(process.pid) + readProcessorMs(Number(pid));
  const repetitions = Math.ceil(minRequests / requests.length);
  const before = readCpuMs();
  for (let n = 0; n < repetitions; n++)
    for (const request of requests) {
      const { status } = await request();
      if (status !== 200) throw new Error(`A request was answered with ${status}.`);
    }
  return (readCpuMs() - before) / (repetitions * requests.length);
}

export const createRatioGoal = (
  metric: string,
  large: string,
  small: string,
  atMost: number,
): Goal => ({
  name: `Time for ${metric} with ${large}, relative to ${small}`,
  value: (round) => getFigure(round, large, metric) / getFigure(round, small, metric),
  atMost,
});

/**
 * Returns the group in which a request is measured. Returns undefined for the requests that are not measured: the
 * administrator's totals over the whole installation, and reads of a single resource by its id.
 */
function classifyRequest({
  route,
  asker,
}: ReadRequest): (typeof REQUEST_KINDS)[number] | undefined {
  if (route.path === "/search") return "search";
  if (route.path === "/tickets") return "desk";
  if (route.inQuery.includes("cursor")) return "lists";
  return asker === "admin" || route.path.endsWith("}") ? undefined : "reports";
}

interface Size {
  readonly buildings: number;
  readonly years: number;
  /** The number of flats in the one building in which the fee jobs are measured. */
  readonly flats: number;
}
const formatSize = ({ buildings, years }: Size): string =>
  `${buildings} buildings, ${12 * years} months`;

async function createInstallation(size: Size) {
  const world = await openWorldWithoutRateLimit();
  const history = await startHistory(world);
  const closeHistory = registerCleanup(history.close);
  await history.reachBack(12 * size.years);
  await history.addBuildings(size.buildings - 1);
  await renewTokens(history);
  const close = (): Promise<void> => world.dispose().finally(closeHistory);
  const questions = await discoverRequests(history, PAGE_SIZE);
  const feeHouse = await seedCreditedFees(world, history.till.rest, {
    flats: size.flats,
    months: 12 * size.years,
  });
  return { name: formatSize(size), world, history, questions, feeHouse, close };
}

/**
 * Renews the access tokens of all users, because generating a large history of data takes longer than a token is valid.
 */
const renewTokens = ({ till, people }: History): Promise<void> =>
  till.rest.renew(...Object.values(people));

const createGrowthBench = (id: string, small: Size, large: Size): Bench => ({
  id,
  title:
    "We call every list, search and report in a small installation, and in one with ten times as many months of building history. The figures are the average processor time of a request, in the node and MongoDB together. *Desk* is the list of tickets. Two jobs run in one more building, which has 60 or 600 flats: *corrections* previews the correction of a month in which every invoice has a credit note, and *phone* changes a phone number and waits for the check of the fees",
  units: Object.fromEntries([...REQUEST_KINDS, ...FEE_JOBS].map((kind) => [kind, "ms"])),
  maxRounds: 3,
  // No warm-up round is needed, because every request has already been sent once while the list of requests was
  // collected.
  warmUp: false,
  goals: [
    ...REQUEST_KINDS.map((kind) =>
      createRatioGoal(kind, formatSize(large), formatSize(small), 1.5),
    ),
    // Both jobs read every flat, but must not grow faster than the flats, or with the months.
    ...FEE_JOBS.map((job) =>
      createRatioGoal(
        job,
        formatSize(large),
        formatSize(small),
        large.flats / small.flats,
      ),
    ),
  ],
  limit:
    "A list reads one page of rows through an index, however much else is stored. A search ranks the newest 500 hits. Exports and totals read all the data that they cover, so [these requests](../operators/scaling.md#reads) get slower as a building's own history grows. Most of the reports' rise comes from a person's export and the list of fees to correct.",
  async open() {
    const installations = [
      await createInstallation(small),
      await createInstallation(large),
    ];
    const names = installations.map(
      ({ questions }) => new Set(questions.map(describeRequest)),
    );
    const existsInBothSizes = (question: ReadRequest): boolean =>
      names.every((requestNames) => requestNames.has(describeRequest(question)));
    const variants = installations.map(
      ({ name, world, history, questions, feeHouse }) => ({
        name,
        async measure(): Promise<Figures> {
          await renewTokens(history);
          const figures: Record<string, number> = {};
          for (const kind of REQUEST_KINDS) {
            const selectedQuestions = questions.filter(
              (question) =>
                classifyRequest(question) === kind && existsInBothSizes(question),
            );
            const requests = selectedQuestions.map(
              (question) => () => sendRequest(history, question),
            );
            figures[kind] = await measureCpuMsPerRequest(
              world,
              requests,
              REQUESTS_PER_KIND,
            );
          }
          await history.till.rest.renew(feeHouse.manager);
          for (const job of FEE_JOBS)
            figures[job] = await measureCpuMsPerRequest(
              world,
              [feeHouse[job]],
              FEE_JOB_REPETITIONS,
            );
          return figures;
        },
      }),
    );
    return {
      variants,
      notes: installations.map(
        ({ name, history }) =>
          `${name}: ${history.size().toLocaleString("en")} documents.`,
      ),
      close: async () =>
        void (await Promise.all(installations.map(({ close }) => close()))),
    };
  },
});

export const growth = createGrowthBench(
  "growth",
  { buildings: 3, years: 1, flats: 60 },
  { buildings: 10, years: 3, flats: 600 },
);

export const growthAtFullSize = createGrowthBench(
  "growth100",
  { buildings: 30, years: 1, flats: 60 },
  { buildings: 100, years: 3, flats: 600 },
);

const TICKET_COUNTS = [100, 10_000] as const;
const ORIGINAL_TICKETS = 10;
const formatTicketCount = (tickets: number): string =>
  `${tickets.toLocaleString("en")} tickets`;

/**
 * Creates a building with the given number of open tickets. Ten tickets are created through the API, and the rest are
 * copies of them.
 * @returns a function that requests the first page of the building's ticket list
 */
async function seedOpenTickets(world: World, rest: Rest, tickets: number) {
  const admin = await rest.admin();
  const { buildingId, unitId, manager } = await rest.newBuilding(admin, `Of${tickets}`);
  const sharedIds = new Set([buildingId, unitId, manager.id]);
  for (const n of range(0, ORIGINAL_TICKETS)) {
    const ticket = {
      unitId,
      category: "other",
      title: `Tap ${n}`,
      description: "It drips.",
    };
    await rest.ok(201, rest.as(manager).post("/tickets", ticket));
  }
  await world.settled();
  const originals = (await takeSnapshot(world))
    .filter(({ collection }) => collection.collectionName === "tickets")
    .map((snapshot) => ({
      ...snapshot,
      documents: snapshot.documents.filter((doc) => doc.buildingId === buildingId),
    }));
  const moves = range(1, tickets / ORIGINAL_TICKETS).map((mark) => ({
    mark,
    monthsBack: mark % 36,
    shared: sharedIds,
  }));
  await insertSnapshot(copySnapshot(originals, moves, new Date()));
  const query = `buildingId=${buildingId}&status=open,in_progress&sort=due&limit=50`;
  return () => rest.as(manager).get(`/tickets?${query}`);
}

export const desk: Bench = {
  id: "desk",
  title: "Processor time of the desk's first page",
  units: { page: "ms" },
  goals: [
    createRatioGoal(
      "page",
      formatTicketCount(TICKET_COUNTS[1]),
      formatTicketCount(TICKET_COUNTS[0]),
      1.2,
    ),
  ],
  limit: "The 50 tickets that are shown. An index has them in their order.",
  async open() {
    const world = await openWorldWithoutRateLimit();
    const { rest } = await startProduct(world);
    const variants = [];
    for (const tickets of TICKET_COUNTS) {
      const firstPage = await seedOpenTickets(world, rest, tickets);
      const measure = async () => ({
        page: await measureCpuMsPerRequest(world, [firstPage]),
      });
      variants.push({ name: formatTicketCount(tickets), measure });
    }
    return { variants, close: world.dispose };
  },
};
