/**
 * `npm run faults` injects the faults of docs/contributors/faults.md into real processes, on dedicated servers.
 *
 *   npm run faults -- 7             runs scenarios by number (1 3 12) or by name (broker-restart)
 *   npm run faults -- --short       runs the subset for `npm run test:system`, without limits on durations
 *   npm run faults -- --alone       doesn't run the product next to the test services (like most of --short)
 *   npm run faults -- --list        lists the scenarios
 *   npm run faults -- --mutants     inserts known bugs into a copy of the code, and checks that each is caught
 *   npm run faults -- --keep        keeps the run's logs and data, and prints their folder
 *   npm run faults -- --no-report   doesn't update results.json and docs/contributors/faults.md
 *   npm run faults -- --page        runs nothing, and writes docs/contributors/faults.md from results.json
 *
 * A run of all scenarios removes the stored results of other commits. A run of selected scenarios replaces only their
 * results. With --short or --alone, no results are stored.
 */
import { writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { readCurrentCommit } from "#harness/figures";
import { onInterrupt } from "../../../cli/terminal/interrupt.ts";
import { fail, run, say } from "../../../cli/terminal/say.ts";
import { loadScenarios, selectScenarios } from "./lib/catalog.ts";
import { mutants } from "./lib/mutants.ts";
import { type RunInfo, saveReport, writePage } from "./lib/report.ts";
import { runMutants } from "./lib/run-mutants.ts";
import {
  formatResult,
  openLabs,
  type RunConditions,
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
  /** A file to write the results to as JSON. `npm run test:system` and `--mutants` use it. */
  out: { type: "string" },
  "no-report": { type: "boolean", default: false },
} as const;

run(async () => {
  const allScenarios = await loadScenarios();
  const { values, positionals } = readArguments(allScenarios);
  if (values.page) return writePage();
  const isReported = !(
    values["no-report"] ||
    values.short ||
    values.alone ||
    values.list
  );
  // The commit is read before the run, because another commit may be checked out during a long run.
  const runInfo = isReported
    ? { commit: readCurrentCommit(), isWhole: positionals.length === 0 }
    : undefined;
  if (values.mutants) return runMutantsAndExit(positionals, runInfo);
  const selection = selectScenarios(allScenarios, positionals);
  if ("wrong" in selection)
    return exitWithUsage(
      allScenarios,
      `There is no scenario ${selection.wrong.join(", ")}.`,
    );
  const scenarios = values.short ? selection.filter(({ short }) => short) : selection;
  if (values.list) return console.log(formatScenarioList(scenarios));
  const results = await runScenarios(scenarios, {
    runInfo,
    keep: values.keep,
    getConditions: ({ short }) => ({
      isAlone: values.alone || (values.short && short === "alone"),
      isShared: values.short,
    }),
  });
  if (values.out) writeFileSync(values.out, JSON.stringify(results));
  process.exit(results.every(({ passed }) => passed) ? 0 : 1);
});

async function runMutantsAndExit(
  names: readonly string[],
  runInfo?: RunInfo,
): Promise<never> {
  const mutantNames = mutants.map(({ name }) => name);
  const unknownNames = names.filter((name) => !mutantNames.includes(name));
  if (unknownNames.length > 0) {
    fail(
      `There is no mutant ${unknownNames.join(", ")}. There are: ${mutantNames.join(", ")}`,
    );
    process.exit(2);
  }
  const results = await runMutants(names, ({ name, caughtBy, how }) =>
    console.log(
      `${caughtBy ? "✓" : "✗"} ${name}: ${caughtBy ? `caught by ${caughtBy}` : "NOT CAUGHT"} (${how})`,
    ),
  );
  const caughtCount = results.filter(({ caughtBy }) => caughtBy !== null).length;
  console.log(`${caughtCount} of ${results.length} mutants caught`);
  if (runInfo) saveReport({ mutants: results }, runInfo);
  process.exit(caughtCount === results.length ? 0 : 1);
}

function readArguments(allScenarios: readonly Scenario[]) {
  try {
    return parseArgs({ allowPositionals: true, options });
  } catch (error) {
    return exitWithUsage(
      allScenarios,
      error instanceof Error ? error.message : String(error),
    );
  }
}

function exitWithUsage(allScenarios: readonly Scenario[], reason: string): never {
  fail(`${reason} There are:\n${formatScenarioList(allScenarios)}`);
  process.exit(2);
}

const formatScenarioList = (scenarios: readonly Scenario[]): string =>
  scenarios
    .map(
      ({ row, name, fault }) =>
        `  ${String(row).padStart(2)} ${name.padEnd(24)} ${fault}`,
    )
    .join("\n");

async function runScenarios(
  scenarios: readonly Scenario[],
  {
    runInfo,
    keep,
    getConditions,
  }: {
    runInfo: RunInfo | undefined;
    keep: boolean;
    getConditions: (scenario: Scenario) => RunConditions;
  },
): Promise<Result[]> {
  const results: Result[] = [];
  let skippedCount = 0;
  const serversPromise = startFaultServers();
  const cleanUp = async (): Promise<void> => {
    const closePromises = [...openLabs].map(async (labPromise) =>
      (await labPromise).close(),
    );
    await Promise.allSettled(closePromises);
    await serversPromise.then((servers) => servers.stop(keep)).catch(() => {});
  };
  const printSummary = (): void => {
    const passedCount = results.filter((result) => result.passed).length;
    const skippedNote = skippedCount > 0 ? `, ${skippedCount} skipped` : "";
    console.log(
      `${passedCount} passed, ${results.length - passedCount} failed${skippedNote}`,
    );
  };
  let interrupted = false;
  onInterrupt(async () => {
    interrupted = true;
    say(`interrupted; ${results.length} of ${scenarios.length} scenarios were measured`);
    printSummary();
    await cleanUp();
  });
  const servers = await serversPromise;
  if (keep) say(`logs and data: ${servers.dataDir}`);
  try {
    for (const scenario of scenarios) {
      const obstacle = scenario.needsNamespaces && (await findObstacle());
      if (obstacle) {
        console.log(`- ${scenario.row} ${scenario.name}: skipped, because ${obstacle}`);
        skippedCount++;
        continue;
      }
      const result = scenario.needsNamespaces
        ? await runIsolated(scenario.name, servers.dataDir, getConditions(scenario))
        : await runScenario(scenario, servers, getConditions(scenario));
      // A result after an interruption is meaningless, so this waits until the interrupt handler has exited the
      // process.
      if (interrupted) await new Promise(() => {});
      results.push(result);
      console.log(formatResult(result));
      if (runInfo) saveReport({ results: [result] }, runInfo);
    }
  } finally {
    await cleanUp();
  }
  printSummary();
  return results;
}
