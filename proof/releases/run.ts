/**
 * Implements `npm run test:release -- <version> [pattern…]`, which runs an earlier release's library tests and
 * end-to-end tests against today's code.
 */
import { globSync, mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { COMMITS } from "#harness/releases";
import { run, StartError, say } from "../../cli/terminal/say.ts";
import { execute, withCleanUp, withReport } from "../../scripts/testing/programs.ts";
import { printSummary } from "../../scripts/testing/results.ts";
import { withTestServers } from "../../scripts/testing/servers.ts";
import { assembleCheckout } from "./checkout.ts";
import { findDifference } from "./differences.ts";

const TEST_FILES = "test/{e2e,integration/{library,backbone,dead-letters}}/**/*.test.ts";

interface Report {
  numPassedTests: number;
  testResults: {
    name: string;
    status: string;
    message: string;
    assertionResults: { fullName: string; status: string; failureMessages: string[] }[];
  }[];
}

function selectFiles(folder: string, patterns: readonly string[]): string[] {
  const files = globSync(TEST_FILES, { cwd: folder }).sort();
  const selected = patterns.flatMap((pattern) => {
    const found = files.filter((file) => file.includes(pattern));
    if (found.length > 0) return found;
    throw new StartError(
      `No test file of that release has "${pattern}" in its path`,
      `give a part of a path in ${TEST_FILES}`,
    );
  });
  return patterns.length > 0 ? [...new Set(selected)] : files;
}

async function runJest(folder: string, args: readonly string[]): Promise<Report> {
  const report = await withTestServers((servers) =>
    withReport<Report>((path) =>
      execute(
        process.execPath,
        [
          "--disable-warning=ExperimentalWarning",
          "node_modules/jest/bin/jest.js",
          "--json",
          `--outputFile=${path}`,
          `--cacheDirectory=${join(folder, ".data/jest")}`,
          ...args,
        ],
        {
          ...process.env,
          NODE_ENV: "test",
          TEST_MONGO_URL: servers.mongoUrl,
          TEST_AMQP_URL: servers.amqpUrl,
          TEST_MANAGEMENT_URL: servers.managementUrl,
        },
        folder,
      ),
    ),
  );
  if (!report) throw new StartError("jest has written no report", "see its output above");
  return report;
}

/** Returns the failed tests. A file that fails outside its tests, such as in its set-up, counts as a test without a title. */
function listFailures(folder: string, { testResults }: Report) {
  return testResults.flatMap(({ name, status, message, assertionResults }) => {
    const file = relative(folder, name);
    const failed = assertionResults.filter((test) => test.status === "failed");
    if (status === "failed" && failed.length === 0)
      return { file, test: "", message: message.replace(/● .*/, "") };
    return failed.map(({ fullName, failureMessages: [message = ""] }) => ({
      file,
      test: fullName,
      message,
    }));
  });
}

async function runReleaseTests(
  release: string,
  folder: string,
  args: string[],
): Promise<boolean> {
  const firstOption = args.findIndex((arg) => arg.startsWith("-"));
  const options = firstOption < 0 ? [] : args.splice(firstOption);
  const files = selectFiles(folder, args);
  const report = await runJest(folder, [...options, "--runTestsByPath", ...files]);
  const failures: string[] = [];
  for (const { file, test, message } of listFailures(folder, report)) {
    const reason = findDifference(release, file, test);
    const [firstLine] = stripVTControlCharacters(message).trim().split("\n");
    if (reason) say(`listed: ${file}: ${test}: ${reason}`);
    else failures.push(`${file}: ${test}: ${firstLine}`);
  }
  return printSummary([{ passed: report.numPassedTests, failures }]);
}

run(async () => {
  const [release = "", ...args] = process.argv.slice(2);
  const commit = COMMITS.get(release);
  if (!commit)
    throw new StartError(
      `"${release}" is no release whose tests can run`,
      `name ${[...COMMITS.keys()].join(" or ")}, and then parts of paths and options for jest, if any`,
    );
  const folder = mkdtempSync(join(realpathSync(tmpdir()), "residents-release-"));
  const hasPassed = await withCleanUp(
    () => {
      assembleCheckout(commit, folder);
      return runReleaseTests(release, folder, args);
    },
    () => rmSync(folder, { recursive: true, force: true }),
  );
  process.exitCode = hasPassed ? 0 : 1;
});
