/**
 * Stores the results of scenarios, chaos runs and mutants in test/proof/faults/results.json, and generates
 * docs/contributors/faults.md from that file.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describeMachine } from "#harness/figures";
import { findReleaseName } from "#harness/releases";
import { ROOT } from "#harness/root";
import type { Measurement, Result } from "./scenario.ts";

export interface ChaosResult {
  seed: number;
  minutes: number;
  /** The mean time between two faults, in milliseconds. */
  everyMs: number;
  /** The number of injected faults of each kind. */
  faults: Record<string, number>;
  kills: number;
  /** A summary of what the simulated users did, including their bookings and payments as well as their tickets. */
  tickets: string;
  accepted: number;
  events: number;
  restP99Ms: number;
  byStatus: Record<string, number>;
  /** The logged errors that caused 500 responses, with their stack traces. */
  unexpected?: string[];
  healedMs: number;
  /** The checker's totals and first findings as text, such as `lost 0, doubled 0, phantom 0, pending 0`. */
  verdict: string;
  passed: boolean;
}

/** The result of testing with a mutant, which is a bug that was inserted on purpose. */
export interface MutantResult {
  name: string;
  /** A sentence that describes the bug. */
  what: string;
  caughtBy: string | null;
  how: string;
}

/** A result with the Git commit that it was measured at, if the commit is known. */
type WithCommit<T> = T & { commit?: string };

export interface FaultReport {
  machine: ReturnType<typeof describeMachine>;
  results: WithCommit<Result>[];
  chaos: WithCommit<ChaosResult>[];
  mutants: WithCommit<MutantResult>[];
}

type NewResults = Partial<Pick<FaultReport, "results" | "chaos" | "mutants">>;

export interface RunInfo {
  commit: string;
  /** Whether the run covers all scenarios or mutants. It is false if the command line has selected only some. */
  isWhole: boolean;
}

const JSON_FILE = join(ROOT, "test/proof/faults/results.json");
const PAGE_FILE = join(ROOT, "docs/contributors/faults.md");

export const readReport = (): FaultReport =>
  JSON.parse(readFileSync(JSON_FILE, "utf8")) as FaultReport;

export const writePage = (): void => writeFileSync(PAGE_FILE, renderPage(readReport()));

export function saveReport(newResults: NewResults, run: RunInfo): void {
  const oldReport = readReport();
  const report = mergeRun(oldReport, newResults, run);
  if (JSON.stringify(report) === JSON.stringify(oldReport)) return;
  // The results that this run doesn't replace may have been measured on another CPU, so the old CPU names are kept.
  const thisMachine = describeMachine();
  const cpus = new Set([
    ...(run.isWhole && newResults.results ? [] : oldReport.machine.cpu.split(" or ")),
    thisMachine.cpu,
  ]);
  const text = JSON.stringify(
    { ...report, machine: { ...thisMachine, cpu: [...cpus].join(" or ") } },
    null,
    2,
  );
  writeFileSync(JSON_FILE, `${text}\n`);
  writePage();
}

/**
 * Returns the report with a run's new results added. They replace the old results with the same name or seed. If the
 * run is complete (`isWhole`), it also removes the results of other commits from the lists that it adds to.
 */
export function mergeRun(
  oldReport: FaultReport,
  newResults: NewResults,
  run: RunInfo,
): FaultReport {
  function mergeList<T>(
    oldItems: WithCommit<T>[],
    newItems: readonly T[] | undefined,
    getKey: (item: T) => string | number,
  ): WithCommit<T>[] {
    if (!newItems) return [...oldItems];
    const retainedItems = oldItems.filter(
      ({ commit }) => !run.isWhole || commit === run.commit,
    );
    const itemsWithCommit = newItems.map((item) => ({ ...item, commit: run.commit }));
    return [
      ...new Map(
        [...retainedItems, ...itemsWithCommit].map((item) => [getKey(item), item]),
      ).values(),
    ];
  }
  return {
    machine: oldReport.machine,
    results: mergeList(oldReport.results, newResults.results, ({ name }) => name).sort(
      (a, b) => a.row - b.row || a.name.localeCompare(b.name),
    ),
    chaos: mergeList(oldReport.chaos, newResults.chaos, ({ seed }) => seed),
    mutants: mergeList(oldReport.mutants, newResults.mutants, ({ name }) => name),
  };
}

const METHOD_SECTION = `## How a run is checked

A test client sends writes to the system, and keeps its own list of those that were accepted. When the faults have stopped and the system is quiet, a checker
compares this list with the databases and queues. It checks the [invariants](testing.md#invariants), and counts four types of error:

| Error | Meaning |
|---|---|
| lost | An accepted write or its event never had its effect. |
| applied twice | An event took effect more than once in one consumer. |
| effect without an event | A consumer has stored something for which no event was committed. |
| left pending | Work was still waiting in an outbox, a queue or a job. |

These writes go to small test services. In most scenarios the whole product runs as well: simulated people report tickets, book rooms, pay and hire providers.
Afterwards, the ledger must account for every cent.`;

/** Returns the Markdown of docs/contributors/faults.md. */
export function renderPage(report: FaultReport): string {
  const { machine, results, chaos, mutants } = report;
  const blocks = [
    "<!-- Generated by `npm run faults` from test/proof/faults/results.json. Do not edit. -->",
    "# Faults",
    summarize(report),
    "These tests kill, freeze and disconnect real processes and servers while they are working. A *scenario* causes one planned fault, and a *chaos run* causes many at random.\n" +
      "A *mutant* is a bug that we insert on purpose, to see whether the tests notice it. The [glossary](glossary.md) explains the other terms.",
    ...renderScenarios(results),
    ...renderApproximations(results),
    ...renderChaosRuns(chaos),
    ...renderMutants(mutants),
    METHOD_SECTION,
    `The machine had ${machine.cpu}, ${machine.memory} of memory and Node ${machine.node}. \`test/proof/faults/results.json\` has the details of every run, and its commit, which may be a release candidate.`,
  ];
  return `${blocks.join("\n\n")}\n`;
}

const escapeCell = (text: string): string =>
  text.replaceAll("|", "\\|").replaceAll("\n", " ");
const formatRow = (cells: readonly string[]): string =>
  `| ${cells.map(escapeCell).join(" | ")} |`;
const formatTable = (head: readonly string[], rows: readonly string[][]): string =>
  [formatRow(head), `|${"---|".repeat(head.length)}`, ...rows.map(formatRow)].join("\n");
const toVerdict = (passed: boolean): string => (passed ? "passed" : "**FAILED**");
const formatCount = (value: number): string => value.toLocaleString("en-US");

function formatSeconds(ms: number | null): string {
  if (ms === null) return "";
  if (ms < 100) return "< 0.1 s";
  return `${(ms / 1_000).toFixed(ms < 9_950 ? 1 : 0)} s`;
}

const UNKNOWN_COMMIT = "an unknown commit";

const listReleases = (results: readonly WithCommit<object>[]): string =>
  [
    ...new Set(results.map(({ commit }) => findReleaseName(commit ?? UNKNOWN_COMMIT))),
  ].join(", ");

function summarize({ results, chaos, mutants }: FaultReport): string {
  const total = (
    field: "accepted" | "events" | "lost" | "doubled" | "phantom" | "pending",
  ) =>
    formatCount(results.reduce((sum, { verdict }) => sum + (verdict?.[field] ?? 0), 0));
  const countPassed = (runs: readonly { passed: boolean }[]): string =>
    `${runs.filter(({ passed }) => passed).length} of ${runs.length} passed`;
  const caughtCount = mutants.filter(({ caughtBy }) => caughtBy !== null).length;
  const minutes = Math.round(
    results.reduce((sum, result) => sum + result.seconds, 0) / 60,
  );
  const rows = [
    ["[Scenarios](#scenarios)", countPassed(results), listReleases(results)],
    ["[Chaos runs](#chaos)", countPassed(chaos), listReleases(chaos)],
    [
      "[Mutants](#mutants)",
      `${caughtCount} of ${mutants.length} were caught`,
      listReleases(mutants),
    ],
  ].filter(([, , releases]) => releases !== "");
  return (
    `${formatTable(["Test", "Result", "Measured on release"], rows)}\n\n` +
    `The scenarios ran for ${minutes} minutes, with ${total("accepted")} accepted writes and ${total("events")} events. ` +
    `The [check afterwards](#how-a-run-is-checked) found ${total("lost")} lost, ${total("doubled")} applied twice, ${total("phantom")} effects without an event, and ${total("pending")} left pending.`
  );
}

function renderScenarios(results: readonly WithCommit<Result>[]): string[] {
  return [
    "## Scenarios",
    "```sh\nnpm run faults                      # runs all scenarios, and writes this page\n" +
      "npm run faults -- broker-restart    # runs one; you can also give its number\n```",
    "In the table, *killed* means the signal SIGKILL, and *frozen* means SIGSTOP. *Recovery* is the time until work was normal again, counted from the fault or, if the fault\n" +
      "lasts for a while, from its end. It comes from a single run, and is empty if there was nothing to recover from or the time was not measured.",
    formatTable(
      ["Number", "Scenario", "Fault", "Recovery", "Result"],
      results.map(({ row, name, fault, healedMs, passed }) => [
        String(row),
        name,
        fault,
        formatSeconds(healedMs),
        toVerdict(passed),
      ]),
    ),
    "The scenarios with several machines simulate them with Linux network namespaces, and drop the packets between them. They need root, iproute2 and nftables, and are skipped without these.",
  ];
}

const roundToHundredths = (value: number): number => Math.round(value * 100) / 100;

export function formatMeasurement(measurement: Measurement): string {
  const { what, value, unit, atMost, atLeast, kept } = measurement;
  const limit = [
    atLeast === undefined ? [] : `at least ${roundToHundredths(atLeast)}`,
    atMost === undefined ? [] : `at most ${roundToHundredths(atMost)}`,
  ];
  return `${what}: ${roundToHundredths(value)} ${unit}, ${limit.flat().join(", ")}${kept ? "" : ", NOT KEPT"}`;
}

function renderApproximations(results: readonly Result[]): string[] {
  const imitatedResults = results.filter(({ nearest }) => nearest !== null);
  if (imitatedResults.length === 0) return [];
  return [
    "Some faults can't be caused for real on a test machine, so their scenarios imitate them:",
    imitatedResults
      .map(({ row, name, nearest }) => `- ${row} ${name}: ${nearest}`)
      .join("\n"),
  ];
}

function renderChaosRuns(chaos: readonly WithCommit<ChaosResult>[]): string[] {
  if (chaos.length === 0) return [];
  return [
    "## Chaos",
    "```sh\nnpm run chaos -- --minutes 10 --seed 1 --every 8000\n```",
    "A chaos run kills or freezes nodes, kills servers and closes connections at random, under load. Every service runs on two nodes. Meanwhile, a simulated manager charges fees,\n" +
      "records cash, imports bank statements with returned payments, and closes periods. The money is checked at the end.",
    "`--every` is the average time between two faults, in milliseconds. With the default of 1500 on a machine with two cores, the product's nodes rarely have time to start.\n" +
      "Nearly all writes then go to the small test services, so use a larger value to test the product.",
    "A run passes if the checker finds no error, and no request has failed because of a bug. *Recovery* is the time from the last fault until all work was done.",
    formatTable(
      [
        "Seed",
        "A fault every",
        "Minutes",
        "Kills",
        "Writes accepted",
        "Events",
        "Recovery",
        "Result",
      ],
      chaos.map((run) => [
        String(run.seed),
        formatSeconds(run.everyMs),
        ...[run.minutes, run.kills, run.accepted, run.events].map(formatCount),
        formatSeconds(run.healedMs),
        toVerdict(run.passed),
      ]),
    ),
  ];
}

function renderMutants(mutants: readonly WithCommit<MutantResult>[]): string[] {
  if (mutants.length === 0) return [];
  return [
    "## Mutants",
    "`npm run faults -- --mutants` checks that the tests are strict enough. For each row, it puts the bug into a copy of the code, and runs the scenario or test file that should then fail.",
    formatTable(
      ["Bug", "Caught by"],
      mutants.map(({ what, caughtBy }) => [what, caughtBy ?? "**NOT CAUGHT**"]),
    ),
  ];
}
