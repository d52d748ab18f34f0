/** Tests the benchmark tool: its arguments, load generator, statistics and reports. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { describe, expect, it } from "@jest/globals";
import { percentile } from "#harness/figures";
import { LAST_RELEASE } from "#harness/releases";
import { ROOT } from "#harness/root";
import type { Bench } from "../../proof/bench/lib/bench.ts";
import { BenchRunner } from "../../proof/bench/lib/bench.ts";
import { runAtSteadyRate } from "../../proof/bench/lib/load.ts";
import { buildStealWarnings } from "../../proof/bench/lib/machine.ts";
import { parseArguments } from "../../proof/bench/lib/options.ts";
import { plot } from "../../proof/bench/lib/plot.ts";
import {
  formatAsMarkdown,
  formatAsText,
  mergeResults,
  type Report,
  withoutOtherCommit,
} from "../../proof/bench/lib/report.ts";
import { readSavedResults } from "../../proof/bench/lib/session.ts";
import {
  type BenchResult,
  getFigure,
  median,
  summarizeRounds,
} from "../../proof/bench/lib/summary.ts";
import { resolveCode } from "../../proof/bench/product/checkout.ts";

const OPTIONS = parseArguments(["--rounds", "3"], ["B1"]);
const knownIds = ["B1", "B2"];

describe("benchmark arguments", () => {
  it("accepts a commit to compare against", () => {
    const options = parseArguments(["tracing", "--against", "HEAD~1"], ["tracing"]);
    expect(options).toMatchObject({ ids: ["tracing"], against: "HEAD~1" });
  });

  it("defaults to all benchmarks at full size", () => {
    expect(parseArguments([], knownIds)).toEqual({
      ids: [],
      save: false,
      debezium: true,
      rounds: 3,
      quick: false,
      minutes: 0.1,
      backlog: [10_000, 100_000, 1_000_000],
      published: 1_000_000,
    });
    expect(parseArguments(["--save"], knownIds).rounds).toBe(5);
  });

  it("--quick shortens the run, and an explicit size overrides it", () => {
    const { ids, rounds, minutes, backlog } = parseArguments(
      ["b2", "--quick", "--backlog", "5000"],
      knownIds,
    );
    expect({ ids, rounds, minutes, backlog }).toEqual({
      ids: ["B2"],
      rounds: 1,
      minutes: 0.1,
      backlog: [5_000],
    });
  });

  it.each([
    [["B77"], "There is no benchmark B77; remedy: one of B1, B2."],
    [
      ["--rounds", "0"],
      "--rounds must be a whole number from 1 to 100; remedy: for example --rounds 3.",
    ],
    [
      ["--minutes", "soon"],
      "--minutes must be a number from 0.05 to 1440; remedy: for example --minutes 0.1.",
    ],
    [["--backlog", "10000,"], "--backlog must be a whole number from 1000 to 100000000"],
    [["--fast"], "Unknown option '--fast'"],
  ])("rejects %j and says what is allowed", (args, message) => {
    expect(() => parseArguments(args, knownIds)).toThrow(message);
  });
});

it("rejects a comparison target that is neither a commit nor a copy of the product", () => {
  expect(() => resolveCode("no such thing")).toThrow(
    "neither a commit of this repository nor",
  );
});

describe("runAtSteadyRate", () => {
  it("resolves after all started operations have finished", async () => {
    let ended = 0;
    await runAtSteadyRate(100, 0.1, async () => {
      await delay(30);
      ended++;
    });
    expect(ended).toBe(10);
  });

  it("stops early with the error of the first failed operation", async () => {
    let begun = 0;
    const load = runAtSteadyRate(100, 60, async () => {
      if (++begun === 3) throw new Error("401");
    });
    await expect(load).rejects.toThrow("401");
    expect(begun).toBeLessThan(100);
  });
});

describe("benchmark statistics", () => {
  it.each([
    [[3, 1, 2], 2],
    [[4, 1, 2, 3], 2.5],
    [[7], 7],
  ])("the median of %j is %d", (values, expected) =>
    expect(median(values)).toBe(expected),
  );

  it("computes percentiles by rank", () => {
    const values = Array.from({ length: 200 }, (_, n) => n + 1);
    expect([
      percentile(values, 0.5),
      percentile(values, 0.99),
      percentile([5], 0.99),
    ]).toEqual([100, 198, 5]);
  });
});

/** Creates a benchmark variant whose measured rate grows by `step` with each measurement. */
function createVariant(
  order: string[],
  name: string,
  step: number,
  before = async () => {},
) {
  let rate = 0;
  const measure = async () => {
    await before();
    order.push(name);
    rate += step;
    return { rate };
  };
  return { name, measure };
}

function createBench(order: string[], beforeB = async () => {}): Bench {
  return {
    id: "B1",
    title: "counts & <compares>",
    units: { rate: "events/s" },
    goals: [
      {
        name: "b of a",
        value: (r) => getFigure(r, "b", "rate") / getFigure(r, "a", "rate"),
        atLeast: 20,
      },
      {
        name: "of one that was left out",
        value: (r) => getFigure(r, "c", "rate"),
        atLeast: 1,
      },
    ],
    limit: "The counting.",
    open: async () => ({
      variants: [createVariant(order, "a", 1), createVariant(order, "b", 10, beforeB)],
      notes: ["c was left out."],
      close: async () => void order.push("closed"),
    }),
  };
}

describe("BenchRunner", () => {
  it("alternates the variants after a warm-up round, and closes the benchmark", async () => {
    const order: string[] = [];
    const result = await new BenchRunner(createBench(order)).run(OPTIONS, () => {});
    expect(order.join(" ")).toBe("a b a b b a a b closed");
    expect(result.medians).toEqual({ a: { rate: 3 }, b: { rate: 30 } });
    expect(result.verdicts).toEqual([
      { goal: "b of a", median: 10, values: [10, 10, 10], atLeast: 20, reached: false },
    ]);
  });

  it("closes a failing benchmark, and keeps the rounds measured so far", async () => {
    const order: string[] = [];
    let turns = 0;
    const failingBench = createBench(order, async () => {
      if (++turns === 3) throw new Error("broken");
    });
    const runner = new BenchRunner(failingBench);
    expect(runner.result).toBeUndefined();
    await expect(runner.run(OPTIONS, () => {})).rejects.toThrow("broken");
    expect(order.at(-1)).toBe("closed");
    expect(runner.result?.rounds).toEqual([{ a: { rate: 2 }, b: { rate: 20 } }]);
  });
});

describe("benchmark report", () => {
  const result = (): Promise<BenchResult> =>
    new BenchRunner(createBench([])).run(OPTIONS, () => {});
  const createReport = async (): Promise<Report> => ({
    at: "2026-01-02T03:04:05.000Z",
    commit: "abc1234",
    machine: { cpu: "2 x fast", mongodb: "6.0.5" },
    asked: "npm run bench -- --save",
    rounds: 3,
    remarks: ["The machine was busy."],
    results: [await result()],
  });

  it("the Markdown page shows figures, ratios, notes, bottlenecks and the machine, but no goals", async () => {
    const text = formatAsMarkdown(mergeResults([], await createReport(), ["B1"]));
    for (const part of [
      "The machine was busy.",
      "MongoDB 6.0.5",
      "|  | rate (events/s) |",
      "| a | 3.00 |",
      "b of a: **10.0** (rounds: 10.0 to 10.0)",
      "![B1](performance/b1.svg)",
      "c was left out.",
      "**What limits it.** The counting.",
    ])
      expect(text).toContain(part);
    for (const part of ["≥ 20", "missed"]) expect(text).not.toContain(part);
  });

  it("the page says only once that the machine was busy", async () => {
    const report = await createReport();
    report.remarks = ["The machine was busy when the run began: load 1.2 per core."];
    report.results.push({ ...report.results[0], id: "B2" });
    const text = formatAsMarkdown(mergeResults([], report, ["B1", "B2"]));
    expect(text.match(/The machine was busy.*/g)).toEqual([
      "The machine was busy when 2 of the 2 benchmarks began, with a load of up to 1.2 per core.",
    ]);
  });

  it("running only some benchmarks replaces their saved results, and keeps the other results with their original commit", async () => {
    const first = await createReport();
    const [b1] = first.results as [BenchResult];
    const order = ["B1", "B2", "B10"];
    const savedResults = mergeResults(
      [],
      {
        ...first,
        results: [{ ...b1, id: "B10" }, b1, { ...b1, id: "B2" }, { ...b1, id: "gone" }],
      },
      [...order, "gone"],
    );
    const next = mergeResults(
      savedResults,
      {
        ...first,
        commit: "def5678",
        results: [{ ...b1, id: "B2", title: "anew" }],
      },
      order,
    );
    expect(next.map(({ id, title, run }) => [id, title === "anew", run.commit])).toEqual([
      ["B1", false, "abc1234"],
      ["B2", true, "def5678"],
      ["B10", false, "abc1234"],
    ]);
    expect(formatAsMarkdown(next).match(/measured on commit \w+/gi)).toEqual([
      "measured on commit abc1234",
      "Measured on commit def5678",
    ]);
  });

  it.each([
    [LAST_RELEASE.commit, "abc1234", LAST_RELEASE.version, "abc1234"],
    ["abc1234", LAST_RELEASE.commit.slice(0, 7), "abc1234", LAST_RELEASE.version],
    [
      LAST_RELEASE.commit,
      LAST_RELEASE.measuredCommits[0],
      LAST_RELEASE.version,
      LAST_RELEASE.measuredCommits[0],
    ],
    ["abc1234", "abc1234", "this commit", "abc1234"],
  ])(
    "labels the commits %s and %s as %s and %s",
    async (commit, otherCommit, ...names) => {
      const rounds = [{ "this commit": { rate: 1 }, [otherCommit]: { rate: 2 } }];
      const results = [summarizeRounds(createBench([]), rounds, [])];
      const page = formatAsMarkdown(
        mergeResults([], { ...(await createReport()), commit, results }, ["B1"]),
      );
      expect(page).toContain(`| ${names[0]} | 1.00 |\n| ${names[1]} | 2.00 |`);
    },
  );

  it("the manual's performance page matches the saved results (otherwise run npm run bench -- --page)", () =>
    expect(readFileSync(join(ROOT, "docs/contributors/performance.md"), "utf8")).toBe(
      formatAsMarkdown(readSavedResults().map(withoutOtherCommit)),
    ));

  it("the manual leaves out the figures of another commit, and a chart with a single bar", async () => {
    const rounds = [{ "this commit": { rate: 1 }, [LAST_RELEASE.commit]: { rate: 2 } }];
    const goals = ["Rate, relative to the other commit", "Rate"].map((name) => ({
      name,
      value: () => 1,
      atLeast: 1,
    }));
    const results = [summarizeRounds({ ...createBench([]), goals }, rounds, [])];
    const saved = mergeResults([], { ...(await createReport()), results }, ["B1"]);
    expect(formatAsMarkdown(saved)).toContain(
      `Rate, relative to ${LAST_RELEASE.version}`,
    );
    const page = formatAsMarkdown(saved.map(withoutOtherCommit));
    expect(page).toContain("| abc1234 | 1.00 |\n\n- Rate: **1.00**");
    expect(page).not.toContain(LAST_RELEASE.version);
    expect(page).not.toContain(".svg");
  });

  it("the terminal output shows a missed goal", async () => {
    expect(formatAsText(await result())).toContain(
      "✗ b of a: 10.0 (goal ≥ 20, missed; rounds 10.0 to 10.0)",
    );
  });

  it("the breakdown of a measurement appears in the terminal, largest part first, but not on the Markdown page", async () => {
    const rounds = [{ a: { rate: 1, find: 2 } }, { a: { rate: 1, find: 2, insert: 8 } }];
    const results = [summarizeRounds(createBench([]), rounds, [])];
    expect(results.map(formatAsText).join()).toContain(
      "of which insert 4.00 · find 2.00",
    );
    const page = formatAsMarkdown(
      mergeResults([], { ...(await createReport()), results }, ["B1"]),
    );
    expect(page).not.toContain("insert");
  });

  it("the SVG chart has a bar per variant and a mark per round, and escapes labels", async () => {
    const benchResult = await result();
    expect(plot(benchResult).match(/<rect /g)).toHaveLength(2);
    expect(plot(benchResult).match(/<line /g)).toHaveLength(6);
    expect(plot({ ...benchResult, medians: { "<a> & b": { rate: 3 } } })).toContain(
      "&lt;a&gt; &amp; b",
    );
  });
});

describe("CPU steal warnings", () => {
  const stat = (user: number, steal: number) =>
    `cpu  ${user} 0 0 100 0 0 0 ${steal} 0 0\ncpu0 1 2 3 4 5 6 7 8 0 0\n`;

  it("warns with the share of CPU time that other virtual machines took", () => {
    expect(buildStealWarnings(stat(500, 500), stat(575, 525))).toEqual([
      "Other virtual machines took 25 % of the processor time.",
    ]);
  });

  it("does not warn if little time was stolen or no statistics exist", () => {
    expect(buildStealWarnings(stat(500, 500), stat(599, 501))).toEqual([]);
    expect(buildStealWarnings("", "")).toEqual([]);
  });
});
