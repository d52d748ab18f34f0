/**
 * Tests that programs give the same results with the library's optimisations as in plain mode, which turns them off,
 * and on `isolate` as on RabbitMQ.
 * @jest-sandbox because a loaded Mongoose would keep the brokers of later test files from starting
 */
import { expect, it } from "@jest/globals";
import { setUp } from "../../support/fixtures/set-up.ts";
import { openComparison } from "../../support/programs/compare.ts";
import { ALL_WAYS, everyStep } from "../../support/programs/generate.ts";

const { compare, search } = await setUp(openComparison);

/**
 * Builds `size` programs that run concurrently. `way` says how they are started, such as by an action or a handler.
 * `stepsByIndex` replaces the steps of single programs.
 */
const buildPrograms = (way, size, steps, stepsByIndex = {}) =>
  Array.from({ length: size }, (_, index) => ({
    way,
    input: {
      owner: `0.${index}`,
      crowd: "0",
      amount: 7,
      lines: ["a"],
      steps: stepsByIndex[index] ?? steps,
    },
  }));
const parse = (rows) => rows.map((row) => JSON.parse(row));

it.each(ALL_WAYS)(
  "every kind of operation gives the same result with and without transaction optimisations: %s",
  async (way) => {
    const { programs } = everyStep(way);
    if (!["action", "group", "siblings"].includes(way))
      return void (await compare({ programs }));
    // A call fails after 5 s of write conflicts and is not repeated. The programs therefore run in rounds, in which no
    // two groups write the same document.
    const rounds = Map.groupBy(programs, ({ input: { crowd, steps } }) =>
      /^(count|deposit|takeSeat)/.test(steps[1]) ? steps[1] : Math.floor(crowd / 7),
    );
    for (const round of rounds.values()) await compare({ programs: round });
  },
);

it("random programs give the same result with and without transaction optimisations", () =>
  search(12, 1));

// Both modes could be wrong in the same way, so the following tests also assert the expected values.
it.each(ALL_WAYS)("a repeated run starts from the original input: %s", async (way) => {
  const steps = ["changeInput", "changeTime", "saveModel"];
  const programs = buildPrograms(way, 3, steps, {
    1: [...steps, "conflict"],
    2: ["throw"],
  });
  const result = await compare({ programs });
  const { logs } = way === "ordered" ? result.queue : result.shop;
  const version = ["action", "group", "job", "siblings"].includes(way) ? null : 2;
  const seen = [{ amount: 700 }, [700, "a", version], 1, ["hash(secret)", 1, 1]];
  expect(parse(logs).map((log) => log.seen)).toEqual([seen, seen]);
});

it.each(ALL_WAYS)(
  "nested transactions are rolled back with the outer one: %s",
  async (way) => {
    const steps = [
      "nest",
      "nestOwnContext",
      "nestStore",
      "nestOtherService",
      "updateModel",
    ];
    const { shop, queue, other } = await compare({
      programs: buildPrograms(way, 1, [...steps, "throw"]),
    });
    for (const { rows, members, events } of [shop, queue, other]) {
      expect([rows.length, members]).toEqual([1, []]);
      expect(events.join()).not.toContain("stock.taken");
    }
  },
);

it.each([
  ["ordered", "depositByAction"],
  ["handler", "depositByAction"],
  ["handler", "depositByClient"],
])("twenty concurrent deposits of 1 add up to 20: %s, %s", async (way, step) => {
  const result = await compare({ programs: buildPrograms(way, 20, [step]) });
  const { totals } = way === "ordered" ? result.queue : result.shop;
  expect(parse(totals)).toContainEqual({ _id: "balance", n: 20 });
});

it("of 200 concurrent calls that update one counter, only the two with a duplicate key fail", async () => {
  const duplicate = ["duplicate", "countLater"];
  const programs = buildPrograms("action", 200, ["insertLater", "countLater"], {
    50: duplicate,
    150: duplicate,
  });
  const { answers, shop } = await compare({ programs, isRush: true });
  expect(answers.filter((answer) => answer === "failed: 11000")).toHaveLength(2);
  expect(parse(shop.totals)).toContainEqual({ _id: "count", n: 198 });
});

it("a read outside the transaction sees what the previous handler has written", async () => {
  const { shop } = await compare({
    programs: buildPrograms("handler", 4, ["addMissing"]),
  });
  expect(shop.turns).toHaveLength(1);
});

it.each([
  ["lockInBranches", "TRANSACTION_LOCK_SHARED"],
  ["throwInside", "BROKEN"],
  ["badUpdate", 14],
  ["callAfterFailure", 14],
  ["strayRead", "TRANSACTION_ENDED"],
])("a call fails with the first of its errors: %s", async (step, code) => {
  const programs = buildPrograms("action", 2, ["insert", step], {
    1: ["duplicate", step],
  });
  const { answers } = await compare({ programs });
  expect(answers).toEqual([`failed: ${code}`, "failed: 11000"]);
});

it("a function that consumes an iterator fails at the invalid item, and stores no later item", async () => {
  const bad = ["throwInside", "badUpdate", "lockInBranches"];
  const steps = bad.map((step) => ["insert", step, "insert", "read", "publish"]);
  const programs = buildPrograms("action", bad.length, [], steps);
  for (const { input } of programs) input.isIterator = true;
  expect((await compare({ programs })).answers).toEqual(
    ["BROKEN", 14, "TRANSACTION_LOCK_SHARED"].map((code) => `failed: ${code}`),
  );
});

it.each([
  [["insert", "throw"]],
  [["insert", "read", "badUpdate"]],
  [["insertLater", "badUpdate"]],
])(
  "a failed transaction is not rerun if a duplicate key can't be the cause of its error: %j",
  async (steps) => {
    const programs = buildPrograms("action", 1, ["countRuns", ...steps]);
    const { shop } = await compare({ programs });
    expect(parse(shop.totals)).toContainEqual({ _id: "0.0", n: 1 });
  },
);
