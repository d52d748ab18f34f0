/**
 * No list, search or report reads more as other buildings or past years grow. Every GET route of the contracts is asked
 * three times, while the history grows, and MongoDB's profiler counts the keys and documents that it examines.
 */
import { expect, it } from "@jest/globals";
import { startHistory } from "../../proof/world/history/history.ts";
import {
  ask,
  nameOf,
  type Question,
  questionsOf,
  READING_ROUTES,
} from "../../proof/world/history/questions.ts";
import { createProductWorld } from "../../proof/world/product.ts";
import { clearPlanCaches, profileReads, type Read } from "../support/examined.ts";
import { setUp } from "../support/fixtures/set-up.ts";
import { type Fault, isExcused, UNANSWERED } from "../support/growth-exceptions.ts";

/** The first months fill a page, so a list that stops at its end reads the same later. */
const PAGE = 3;
const [FIRST_MONTHS, MONTHS, MORE_BUILDINGS] = [6, 36, 14];
/** One more read for each new building or month is over this limit. Another plan for the same rows is not. */
const isMore = (before: number, after: number): boolean => after > before * 1.2 + 10;
/** For fewer rows, MongoDB may prefer a sort to an index that has their order. */
const MOST_SORTED = 30;

interface Finding {
  readonly fault: Fault;
  readonly text: string;
}

const examinedIn = (reads: readonly Read[], name: string): number =>
  reads.reduce((sum, one) => sum + (one.collection === name ? one.examined : 0), 0);

function findingsOf(
  question: Question,
  grown: Fault,
  before: readonly Read[],
  after: readonly Read[],
): Finding[] {
  return after.flatMap(({ collection, examined, plan, sorts, command }) => {
    const [was, is] = [examinedIn(before, collection), examinedIn(after, collection)];
    const faults: Fault[] = [
      ...(isMore(was, is) ? [grown] : []),
      ...(plan.includes("COLLSCAN") ? ["scan" as const] : []),
      ...(sorts && is > was && examined > MOST_SORTED ? ["sort" as const] : []),
    ];
    const query = JSON.stringify(command.filter ?? command.pipeline);
    const text = `${nameOf(question)}: ${was}, then ${is} of ${collection}; ${plan} for ${query}`;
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
  // The first pause creates the collection, and a missing one is never scanned.
  const { rest } = history.till;
  const pause = { service: "search", reason: "A drill." };
  for (const path of ["/ops/pauses", "/ops/pauses/resume"])
    await rest.ok(200, rest.as(await rest.admin()).post(path, pause));
  const questions = await questionsOf(history, PAGE);
  const measure = (some: readonly Question[]): Promise<Read[][]> =>
    profileReads(
      world,
      some.map((one) => () => history.till.rest.ok(200, ask(history, one))),
    );
  const reads = new Map<Question, Read[]>();
  const measureAll = async (): Promise<void> => {
    await clearPlanCaches(world);
    for (const [n, found] of (await measure(questions)).entries())
      reads.set(questions[n] as Question, found);
  };
  const sizes = [history.size()];
  const findings: Finding[] = [];
  const grow = async (what: Fault, add: () => Promise<void>): Promise<void> => {
    const before = new Map(reads);
    await add();
    sizes.push(history.size());
    await measureAll();
    const judge = (one: Question): Finding[] =>
      findingsOf(one, what, before.get(one) ?? [], reads.get(one) ?? []);
    const suspects = () => questions.filter((one) => judge(one).length > 0);
    // A timer of the product may have read meanwhile. It does not meet the same request three times.
    for (let again = 0; again < 2 && suspects().length > 0; again++) {
      const asked = suspects();
      for (const [n, found] of (await measure(asked)).entries())
        reads.set(asked[n] as Question, found);
    }
    findings.push(...questions.flatMap(judge));
  };
  await measureAll();
  await grow("buildings", () => history.addBuildings(MORE_BUILDINGS));
  await grow("years", () => history.reachBack(MONTHS));
  return { questions, findings, sizes };
});

const found = (fault: Fault): string[] => [
  ...new Set(findings.filter((one) => one.fault === fault).map(({ text }) => text)),
];

it("the history grows, and answers on every route", () => {
  const [first = 0, withBuildings = 0, withYears = 0] = sizes;
  expect(withBuildings).toBeGreaterThan(5 * first);
  expect(withYears - withBuildings).toBeGreaterThan(100 * (MONTHS - FIRST_MONTHS));
  // A route for one resource reads by its key, and the month does not make one of each.
  const unasked = READING_ROUTES.filter(
    (route) => !questions.some((one) => one.route === route),
  )
    .map(({ path }) => path)
    .filter((path) => !/\}(\.\w+)?$/.test(path) && !UNANSWERED.includes(path));
  expect(unasked).toEqual([]);
});

it("nothing reads more with more buildings", () => {
  expect(found("buildings")).toEqual([]);
});

it("nothing reads more with more years", () => {
  expect(found("years")).toEqual([]);
});

it("nothing scans a collection", () => {
  expect(found("scan")).toEqual([]);
});

it("nothing sorts what piles up", () => {
  expect(found("sort")).toEqual([]);
});
