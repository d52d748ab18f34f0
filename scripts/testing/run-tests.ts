/**
 * Runs the tests on a real MongoDB and a real RabbitMQ. The last line of the output is `N passed, N failed`. The tests
 * are divided into three tiers, from the fastest to the slowest.
 * - `npm test` runs the type checks, the linter and tier 1.
 * - `npm run test:extended` runs tier 2 and the short fault scenarios.
 * - `npm run test:all` runs everything.
 * - `npm run test:system` runs test/system/ and the short fault scenarios.
 * - `npm test -- --shard=2/6` runs the second of six parts of the suite. The other commands take this option too.
 * - `npm test -- relay` runs the files of all tiers that have `relay` in their path.
 * - `npm test -- --changed` runs the suite's tests that the uncommitted changes affect. `--changed=main` considers
 *   all changes since the commit `main`.
 */

import { run, say } from "../../cli/terminal/say.ts";
import { findAffectedTests, listChangedFiles } from "./changed.ts";
import { runChecks } from "./checks.ts";
import { ensureChromium } from "./chromium.ts";
import { measureCosts } from "./costs.ts";
import { runFaults } from "./faults.ts";
import { type JestRun, runJest, selectsFiles } from "./jest.ts";
import { runOnNewestMongo } from "./newest-mongodb.ts";
import { printSummary, type TestResult } from "./results.ts";
import { withTestServers } from "./servers.ts";
import {
  findTier,
  isSystemTest,
  listTestFiles,
  planTestRun,
  QUICK_SUITE,
  SUITES,
  type TestPlan,
} from "./suites.ts";
import type { TestServersFile } from "./test-servers.ts";
import { ensureWebKit, WEBKIT_TEST } from "./webkit.ts";

const CHANGED_OPTION = /^--changed(?:=(.+))?$/;
const SHARD_OPTION = /^--shard=(.*)$/;
/**
 * The number of Jest workers. Most tests wait for a third of their time, so three workers keep two cores busy. System
 * tests get only two workers, because they start further processes and share the machine with the fault scenarios.
 */
const WORKERS = 3;
const SYSTEM_WORKERS = 2;

const allArgs = process.argv.slice(2);
const suiteFlag = allArgs.find((arg) => SUITES.has(arg)) ?? "--quick";
const suite = SUITES.get(suiteFlag) ?? QUICK_SUITE;
const changedMatch = allArgs.map((arg) => CHANGED_OPTION.exec(arg)).find(Boolean);
const otherArgs = allArgs.filter((arg) => !SUITES.has(arg));
/**
 * The value of `--shard`, if that is the only argument apart from the suite's flag. Together with other arguments,
 * `--shard` is passed on to Jest, which then divides the selected files.
 */
const shard =
  otherArgs.length === 1 ? SHARD_OPTION.exec(otherArgs[0] ?? "")?.[1] : undefined;
const jestArgs =
  shard === undefined ? otherArgs.filter((arg) => !CHANGED_OPTION.test(arg)) : [];

// Makes the TypeScript compiler, which is written in Go, collect garbage less often. By default, Go collects whenever
// the heap has doubled.
process.env.GOGC ??= "300";

run(async () => {
  const work = planTestRun(suite, shard);
  const hasSystemTests = work.files.some(isSystemTest);
  const printCosts = measureCosts(suiteFlag.slice(2));
  const selection = await selectTests(work.files);
  if (hasSystemTests) await ensureChromium();
  if (work.files.includes(WEBKIT_TEST)) await ensureWebKit();
  // The test servers are started before anything else runs. Otherwise the fault scenarios would install MongoDB and
  // RabbitMQ a second time, in parallel.
  const results = await withTestServers((servers) =>
    selection
      ? runSelection(servers, selection, hasSystemTests)
      : runSuite(servers, work),
  );
  printCosts();
  process.exit(printSummary(results) ? 0 : 1);
});

type Selection = Pick<JestRun, "files" | "services">;

/**
 * Returns the tests that the command-line arguments select. Returns undefined if there are no such arguments, in which
 * case the whole suite runs.
 */
async function selectTests(files: readonly string[]): Promise<Selection | undefined> {
  if (changedMatch) {
    const affected = await findAffectedTests(
      listChangedFiles(changedMatch[1] ?? "HEAD"),
      listTestFiles(),
    );
    const suiteFiles = affected.files.filter(
      (file) => files.includes(file) || suite.includesIfChanged?.(file),
    );
    say(`changes concern ${suiteFiles.length} test files`);
    const secondTierCount = affected.files.filter(
      (file) => findTier(file) === 2 && !suiteFiles.includes(file),
    ).length;
    if (suite === QUICK_SUITE && secondTierCount > 0)
      say(
        `they also concern ${secondTierCount} of the second tier: npm run test:extended -- ${changedMatch[0]}`,
      );
    return { ...affected, files: suiteFiles };
  }
  if (jestArgs.length === 0) return undefined;
  return (await selectsFiles(jestArgs)) ? {} : { files };
}

function runSelection(
  servers: TestServersFile,
  selection: Selection,
  hasSystemTests: boolean,
): Promise<TestResult[]> {
  const workers = hasSystemTests ? SYSTEM_WORKERS : WORKERS;
  return Promise.all([
    runJest({ servers, workers, args: jestArgs, ...selection }),
    ...(changedMatch && suite.checks ? [runChecks()] : []),
  ]);
}

async function runSuite(
  servers: TestServersFile,
  { files, checks, faults, newestMongo }: TestPlan,
): Promise<TestResult[]> {
  const nonSystemFiles = files.filter((file) => !isSystemTest(file));
  const firstResults = await Promise.all([
    runJest({ servers, workers: WORKERS, files: nonSystemFiles }),
    ...(checks ? [runChecks()] : []),
  ]);
  const secondResults = await Promise.all([
    runJest({ servers, workers: SYSTEM_WORKERS, files: files.filter(isSystemTest) }),
    ...(faults ? [runFaults()] : []),
  ]);
  const results = [...firstResults, ...secondResults];
  if (newestMongo) results.push(await runOnNewestMongo({ servers, workers: WORKERS }));
  return results;
}
