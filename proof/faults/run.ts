/**
 * `npm run faults`: the faults of docs/contributors/faults.md, done to real processes on private servers.
 *
 *   npm run faults -- 7             one row, or several: 1 3 12, or names: broker-restart
 *   npm run faults -- --short       the short form, as `npm run test:system` runs it: without limits on durations
 *   npm run faults -- --alone       without the whole product beside the probes (so does most of the short form)
 *   npm run faults -- --list        what there is
 *   npm run faults -- --mutants     makes the known mistakes in a copy of the code; each has to be noticed
 *   npm run faults -- --keep        keeps logs and data of the run, and says where
 *   npm run faults -- --no-report   leaves results.json and docs/contributors/faults.md as they are
 *   npm run faults -- --page        runs nothing, and writes docs/contributors/faults.md from results.json
 *
 * A run of all scenarios drops the results of other commits. A run of some replaces only their rows. With --short or --alone, nothing is kept.
 */
import { writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { onInterrupt } from "../../cli/terminal/interrupt.ts";
import { fail, run, say } from "../../cli/terminal/say.ts";
import { commit } from "../world/figures.ts";
import { loadScenarios, selectScenarios } from "./lib/catalog.ts";
import { mutants } from "./lib/mutants.ts";
import { keepReport, type Run, writePage } from "./lib/report.ts";
import { runMutants } from "./lib/run-mutants.ts";
import {
  type Conditions,
  openLabs,
  resultText,
  runScenario,
} from "./lib/run-scenario.ts";
import type { Result, Scenario } from "./lib/scenario.ts";
import { startFaultServers } from "./lib/servers.ts";
import { findObstacle, runIsolated } from "./partitions/isolation.ts";

const options = {
  short: { type: "boolean", default: false },
  alone: { type: "boolean", default: false },
  list: { type: "boolean", default: false },
  mutants: { type: "boolean", default: false },
  keep: { type: "boolean", default: false },
  page: { type: "boolean", default: false },
  /** Results as JSON, for `npm run test:system` and the mutants. */
  out: { type: "string" },
  "no-report": { type: "boolean", default: false },
} as const;

run(async () => {
  const all = await loadScenarios();
  const { values, positionals } = readArguments(all);
  if (values.page) return writePage();
  const isReported = !(
    values["no-report"] ||
    values.short ||
    values.alone ||
    values.list
  );
  // Read first, because the checkout may move on during a long run.
  const reported = isReported
    ? { commit: commit(), isWhole: positionals.length === 0 }
    : undefined;
  if (values.mutants) return showMutants(positionals, reported);
  const selected = selectScenarios(all, positionals);
  if ("wrong" in selected)
    return refuse(all, `There is no scenario ${selected.wrong.join(", ")}.`);
  const wanted = values.short ? selected.filter(({ short }) => short) : selected;
  if (values.list) return console.log(listOf(wanted));
  const results = await runAll(wanted, {
    reported,
    keep: values.keep,
    conditionsOf: ({ short }) => ({
      isAlone: values.alone || (values.short && short === "alone"),
      isShared: values.short,
    }),
  });
  if (values.out) writeFileSync(values.out, JSON.stringify(results));
  process.exit(results.every(({ passed }) => passed) ? 0 : 1);
});

async function showMutants(names: readonly string[], reported?: Run): Promise<never> {
  const known = mutants.map(({ name }) => name);
  const wrong = names.filter((name) => !known.includes(name));
  if (wrong.length > 0) {
    fail(`There is no mutant ${wrong.join(", ")}. There are: ${known.join(", ")}`);
    process.exit(2);
  }
  const results = await runMutants(names, ({ name, caughtBy, how }) =>
    console.log(
      `${caughtBy ? "✓" : "✗"} ${name}: ${caughtBy ? `caught by ${caughtBy}` : "NOT CAUGHT"} (${how})`,
    ),
  );
  const caught = results.filter(({ caughtBy }) => caughtBy !== null).length;
  console.log(`${caught} of ${results.length} mutants caught`);
  if (reported) keepReport({ mutants: results }, reported);
  process.exit(caught === results.length ? 0 : 1);
}

function readArguments(all: readonly Scenario[]) {
  try {
    return parseArgs({ allowPositionals: true, options });
  } catch (error) {
    return refuse(all, error instanceof Error ? error.message : String(error));
  }
}

function refuse(all: readonly Scenario[], reason: string): never {
  fail(`${reason} There are:\n${listOf(all)}`);
  process.exit(2);
}

const listOf = (scenarios: readonly Scenario[]): string =>
  scenarios
    .map(
      ({ row, name, fault }) =>
        `  ${String(row).padStart(2)} ${name.padEnd(24)} ${fault}`,
    )
    .join("\n");

async function runAll(
  wanted: readonly Scenario[],
  {
    reported,
    keep,
    conditionsOf,
  }: {
    reported: Run | undefined;
    keep: boolean;
    conditionsOf: (scenario: Scenario) => Conditions;
  },
): Promise<Result[]> {
  const results: Result[] = [];
  let skipped = 0;
  const starting = startFaultServers();
  const clear = async (): Promise<void> => {
    const closing = [...openLabs].map(async (opening) => (await opening).close());
    await Promise.allSettled(closing);
    await starting.then((servers) => servers.stop(keep)).catch(() => {});
  };
  const sum = (): void => {
    const passed = results.filter((result) => result.passed).length;
    const more = skipped > 0 ? `, ${skipped} skipped` : "";
    console.log(`${passed} passed, ${results.length - passed} failed${more}`);
  };
  let interrupted = false;
  onInterrupt(async () => {
    interrupted = true;
    say(`interrupted; ${results.length} of ${wanted.length} scenarios were measured`);
    sum();
    await clear();
  });
  const servers = await starting;
  if (keep) say(`logs and data: ${servers.dataDir}`);
  try {
    for (const scenario of wanted) {
      const obstacle = scenario.needsNamespaces && (await findObstacle());
      if (obstacle) {
        console.log(`- ${scenario.row} ${scenario.name}: skipped, because ${obstacle}`);
        skipped++;
        continue;
      }
      const result = scenario.needsNamespaces
        ? await runIsolated(scenario.name, servers.dataDir, conditionsOf(scenario))
        : await runScenario(scenario, servers, conditionsOf(scenario));
      // Results after an interruption are meaningless. The interrupt handler exits after cleaning up.
      if (interrupted) await new Promise(() => {});
      results.push(result);
      console.log(resultText(result));
      if (reported) keepReport({ results: [result] }, reported);
    }
  } finally {
    await clear();
  }
  sum();
  return results;
}
