/**
 * The tests, on real servers. The last line is `N passed, N failed`.
 *
 *   npm test                        types, lint, and the tests that run the product in their own process
 *   npm run test:system             test/system/ (processes, browser, backup, start-up, fuzz) and the short fault runs
 *   npm test -- relay               only the files whose path matches, of both suites
 *   npm test -- --changed           what the uncommitted changes concern; `--changed=main`: those since that commit
 */
import { ensureChromium } from "./lib/chromium.ts";
import { BIN_DIR } from "./lib/folders.ts";
import { ensurePrometheus } from "./lib/prometheus.ts";
import { run, say } from "./lib/say.ts";
import { startTestServers } from "./lib/test-servers.ts";
import { changedFiles, concernedBy } from "./lib/testing/changed.ts";
import { runChecks } from "./lib/testing/checks.ts";
import { runFaults } from "./lib/testing/faults.ts";
import { type JestRun, runJest } from "./lib/testing/jest.ts";
import { stopAllOnInterrupt, withCleanUp } from "./lib/testing/programs.ts";
import { PATHS, type Suite, suiteOf, testFiles } from "./lib/testing/suites.ts";
import { printSum } from "./lib/testing/tally.ts";

const CHANGED = /^--changed(?:=(.+))?$/;

stopAllOnInterrupt();

run(async () => {
  const all = process.argv.slice(2);
  const suite: Suite = all.includes("--system") ? "system" : "quick";
  const changed = all.map((arg) => CHANGED.exec(arg)).find((match) => match !== null);
  const args = all.filter((arg) => arg !== "--system" && !CHANGED.test(arg));
  const files = testFiles().filter((file) => suiteOf(file) === suite);
  const isWhole = !changed && args.length === 0;
  const selection: Pick<JestRun, "args" | "files" | "services"> = changed
    ? await concernedBy(changedFiles(changed[1] ?? "HEAD"), files)
    : { ...(isWhole && { args: [PATHS[suite].source] }) };
  if (changed)
    say(`changes concern ${selection.files?.length} of ${files.length} test files`);
  if (suite === "system")
    await Promise.all([ensureChromium(), ensurePrometheus(BIN_DIR)]);
  // Nothing else starts before the servers: the fault runs would install the same programs a second time.
  const starting = startTestServers();
  const tallies = await withCleanUp(
    async () => {
      const servers = await starting;
      return Promise.all([
        runJest({ suite, servers, args, ...selection }),
        ...(suite === "quick" && (isWhole || changed) ? [runChecks()] : []),
        ...(suite === "system" && isWhole ? [runFaults()] : []),
      ]);
    },
    async () => (await starting).stop(),
  );
  process.exit(printSum(tallies) ? 0 : 1);
});
