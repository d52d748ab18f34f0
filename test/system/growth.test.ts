/**
 * Tests that no list, search or report reads more data as other buildings or past years are added. Every GET route of
 * the contracts is called at three sizes of the history, and MongoDB's profiler counts the examined keys and documents.
 */
import { expect, it } from "@jest/globals";
import { startHistory } from "#harness/history/history";
import {
  describeRequest,
  discoverRequests,
  READING_ROUTES,
  type ReadRequest,
  sendRequest,
} from "#harness/history/questions";
import { createProductWorld } from "#harness/product";
import { clearPlanCaches, profileReads, type Read } from "../support/examined.ts";
import { setUp } from "../support/fixtures/set-up.ts";
import { type Fault, isExcused, UNANSWERED } from "../support/growth-exceptions.ts";

/**
 * The page size. The first months already fill a page, so a list that stops reading at the end of the page reads the
 * same amount later.
 */
const PAGE = 3;
const [FIRST_MONTHS, MONTHS, MORE_BUILDINGS] = [6, 36, 14];
/**
 * Returns whether the reads have grown beyond a tolerance. The tolerance allows for a different query plan, but not for
 * one extra read per new building or month.
 */
const hasGrown = (before: number, after: number): boolean => after > before * 1.2 + 10;
/** In-memory sorts of up to this many rows are allowed, because MongoDB may then prefer a sort to a suitable index. */
const MAX_SORTED_ROWS = 30;

interface Finding {
  readonly fault: Fault;
  readonly text: string;
}

const countExamined = (reads: readonly Read[], name: string): number =>
  reads.reduce((sum, read) => sum + (read.collection === name ? read.examined : 0), 0);

function findProblems(
  question: ReadRequest,
  grown: Fault,
  before: readonly Read[],
  after: readonly Read[],
): Finding[] {
  return after.flatMap(({ collection, examined, plan, sorts, command }) => {
    const [countBefore, countAfter] = [
      countExamined(before, collection),
      countExamined(after, collection),
    ];
    const faults: Fault[] = [
      ...(hasGrown(countBefore, countAfter) ? [grown] : []),
      ...(plan.includes("COLLSCAN") ? ["scan" as const] : []),
      ...(sorts && countAfter > countBefore && examined > MAX_SORTED_ROWS
        ? ["sort" as const]
        : []),
    ];
    const query = JSON.stringify(command.filter ?? command.pipeline);
    const text = `${describeRequest(question)}: ${countBefore}, then ${countAfter} of ${collection}; ${plan} for ${query}`;
    return faults
      .filter((fault) => !isExcused(question, collection, fault))
      .map((fault) => ({ fault, text }));
  });
}

const { questions, findings, sizes } = await setUp(async (defer) => {
  const world = await createProductWorld();
  defer(() => world.dispose());
  const history = await startHistory(world);
  defer(history.close);
  await history.reachBack(FIRST_MONTHS);
  await history.addBuildings(1);
  // Pauses a service once to create the collection of pauses. A scan of a missing collection would go unnoticed.
  const { rest } = history.till;
  const pause = { service: "search", reason: "A drill." };
  for (const path of ["/ops/pauses", "/ops/pauses/resume"])
    await rest.ok(200, rest.as(await rest.admin()).post(path, pause));
  const questions = await discoverRequests(history, PAGE);
  const measure = (some: readonly ReadRequest[]): Promise<Read[][]> =>
    profileReads(
      world,
      some.map(
        (question) => () => history.till.rest.ok(200, sendRequest(history, question)),
      ),
    );
  const reads = new Map<ReadRequest, Read[]>();
  const measureAll = async (): Promise<void> => {
    await clearPlanCaches(world);
    for (const [n, found] of (await measure(questions)).entries())
      reads.set(questions[n] as ReadRequest, found);
  };
  const sizes = [history.size()];
  const findings: Finding[] = [];
  const grow = async (what: Fault, add: () => Promise<void>): Promise<void> => {
    const before = new Map(reads);
    await add();
    sizes.push(history.size());
    await measureAll();
    const checkQuestion = (question: ReadRequest): Finding[] =>
      findProblems(question, what, before.get(question) ?? [], reads.get(question) ?? []);
    const suspects = () =>
      questions.filter((question) => checkQuestion(question).length > 0);
    // Measures suspicious requests up to twice more, because a background timer's reads may have been counted for them.
    // That is unlikely to happen three times.
    for (let retry = 0; retry < 2 && suspects().length > 0; retry++) {
      const suspectQuestions = suspects();
      for (const [n, found] of (await measure(suspectQuestions)).entries())
        reads.set(suspectQuestions[n] as ReadRequest, found);
    }
    findings.push(...questions.flatMap(checkQuestion));
  };
  await measureAll();
  await grow("buildings", () => history.addBuildings(MORE_BUILDINGS));
  await grow("years", () => history.reachBack(MONTHS));
  return { questions, findings, sizes };
});

const listFindings = (fault: Fault): string[] => [
  ...new Set(
    findings.filter((finding) => finding.fault === fault).map(({ text }) => text),
  ),
];

it("the test data grows as intended, and all list routes are measured", () => {
  const [first = 0, withBuildings = 0, withYears = 0] = sizes;
  expect(withBuildings).toBeGreaterThan(5 * first);
  expect(withYears - withBuildings).toBeGreaterThan(100 * (MONTHS - FIRST_MONTHS));
  // Routes for a single resource may be missing. They read by key, and the generated month does not create every kind
  // of resource.
  const uncheckedPaths = READING_ROUTES.filter(
    (route) => !questions.some((question) => question.route === route),
  )
    .map(({ path }) => path)
    .filter((path) => !/\}(\.\w+)?$/.test(path) && !UNANSWERED.includes(path));
  expect(uncheckedPaths).toEqual([]);
});

it("no route reads more documents when there are more buildings", () => {
  expect(listFindings("buildings")).toEqual([]);
});

it("no route reads more documents when there are more years of history", () => {
  expect(listFindings("years")).toEqual([]);
});

it("no route scans a whole collection", () => {
  expect(listFindings("scan")).toEqual([]);
});

it("no route sorts a growing number of documents in memory", () => {
  expect(listFindings("sort")).toEqual([]);
});
