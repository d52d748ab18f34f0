/**
 * The tests, on real servers. The last line is `N passed, N failed`.
 *
 *   npm test                        types, lint, and the tests that run the product in their own process
 *   npm run test:system             test/system/ (processes, browser, backup, start-up, fuzz) and the short fault runs
 *   npm test -- relay               only the files whose path matches, of both suites
 *   npm test -- --changed           what the uncommitted changes concern; `--changed=main`: those since that commit
 */
import { join } from "node:path";
import { ensureChromium } from "./lib/chromium.ts";
import { ensurePrometheus } from "./lib/prometheus.ts";
import { run, say } from "./lib/say.ts";
import { changedFiles, concernedBy } from "./lib/testing/changed.ts";
import { runChecks } from "./lib/testing/checks.ts";
import { runFaults } from "./lib/testing/faults.ts";
import { runJest } from "./lib/testing/jest.ts";
import { ROOT, stopAllOnInterrupt } from "./lib/testing/programs.ts";
import { type Suite, suiteOf, testFiles } from "./lib/testing/suites.ts";
import { printSum, type Tally } from "./lib/testing/tally.ts";

const CHANGED = /^--changed(?:=(.+))?$/;

stopAllOnInterrupt();

run(async () => {
  const args = process.argv.slice(2);
  const suite: Suite = args.includes("--system") ? "system" : "quick";
  const changed = args.map((arg) => CHANGED.exec(arg)).find((match) => match !== null);
  const forJest = args.filter((arg) => arg !== "--system" && !CHANGED.test(arg));
  const files = testFiles().filter((file) => suiteOf(file) === suite);
  const runs: Promise<Tally>[] = [];
  if (suite === "system")
    await Promise.all([ensureChromium(), ensurePrometheus(join(ROOT, ".data", "bin"))]);
  if (changed) {
    const concern = await concernedBy(changedFiles(changed[1] ?? "HEAD"), files);
    say(`changes concern ${concern.files.length} of ${files.length} test files`);
    runs.push(runChecks());
    if (concern.files.length > 0)
      runs.push(runJest({ suite, args: forJest, ...concern }));
  } else if (forJest.length > 0) runs.push(runJest({ suite, args: forJest }));
  else
    runs.push(runJest({ suite, files }), suite === "system" ? runFaults() : runChecks());
  process.exit(printSum(await Promise.all(runs)) ? 0 : 1);
});
