/** Runs jest on the test servers, and reads its report. */
import { join, relative } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { buildArgv } from "jest";
import { ROOT } from "../../cli/installation/folders.ts";
import { getCompileCacheDir } from "../../cli/supervisor/nodes.ts";
import { execute, withReport } from "./programs.ts";
import type { TestResult } from "./results.ts";
import type { TestServersFile } from "./test-servers.ts";

export interface JestRun {
  workers: number;
  servers: TestServersFile;
  /** The test files to run. By default, Jest runs the files that `args` select. */
  files?: readonly string[];
  /** Further command-line arguments for Jest, such as path patterns or `-t`. */
  args?: readonly string[];
  /**
   * Restricts the authorization test, which calls every route as every role, to the routes of these services. By
   * default, it covers all services.
   */
  services?: readonly string[] | undefined;
}

/**
 * Returns whether Jest's arguments include a path pattern. Jest's own parser is used, because only it knows which
 * options take a value.
 */
export async function selectsFiles(args: readonly string[]): Promise<boolean> {
  const { _: patterns, testPathPatterns = [] } = await buildArgv([...args]);
  return patterns.length + testPathPatterns.length > 0;
}

interface Report {
  numPassedTests: number;
  numPendingTests: number;
  testResults: {
    name: string;
    status: string;
    message: string;
    assertionResults: { fullName: string; status: string; failureMessages: string[] }[];
  }[];
}

export async function runJest({
  workers,
  servers,
  files,
  args = [],
  services,
}: JestRun): Promise<TestResult> {
  if (files?.length === 0) return { passed: 0, failures: [] };
  let code = 0;
  const run = async (path: string): Promise<void> => {
    code = await execute(
      process.execPath,
      [
        "--experimental-vm-modules",
        "--disable-warning=ExperimentalWarning",
        // Enlarges V8's heap area for new objects, so that garbage collections are less frequent. Jest's workers
        // inherit these flags.
        "--min-semi-space-size=32",
        "--max-semi-space-size=64",
        join(ROOT, "node_modules/jest/bin/jest.js"),
        "--json",
        `--outputFile=${path}`,
        ...(args.some((arg) => /^(-i|-w|--runInBand|--maxWorkers)/.test(arg))
          ? []
          : [`--maxWorkers=${workers}`]),
        ...args,
        ...(files ? ["--runTestsByPath", ...files] : []),
      ],
      {
        ...process.env,
        NODE_ENV: "test",
        // Unsets npm's log level, because `npm test --silent` would otherwise also silence the npm commands whose
        // output the tests check.
        npm_config_loglevel: undefined,
        NODE_COMPILE_CACHE: getCompileCacheDir(ROOT),
        TEST_MONGO_URL: servers.mongoUrl,
        TEST_AMQP_URL: servers.amqpUrl,
        TEST_MANAGEMENT_URL: servers.managementUrl,
        TEST_SERVICES: services?.join(","),
      },
    );
  };
  const report = await withReport<Report>(run);
  const failures = report ? listFailures(report) : [];
  if (failures.length === 0 && (code !== 0 || !report))
    failures.push(`jest ended with code ${code}, see above`);
  return {
    passed: report?.numPassedTests ?? 0,
    skipped: report?.numPendingTests ?? 0,
    failures,
  };
}

const firstLine = (text = ""): string =>
  stripVTControlCharacters(text).trim().split("\n", 1)[0] ?? "";

function listFailures({ testResults }: Report): string[] {
  return testResults.flatMap(({ name, status, message, assertionResults }) => {
    const file = relative(ROOT, name);
    const failedTests = assertionResults.filter((test) => test.status === "failed");
    // A failed file without a failed test could not be loaded, so the file's own error is reported.
    if (status === "failed" && failedTests.length === 0)
      return [`${file}: ${firstLine(message.replace("● Test suite failed to run", ""))}`];
    return failedTests.map(
      ({ fullName, failureMessages }) =>
        `${file}: ${fullName}: ${firstLine(failureMessages[0])}`,
    );
  });
}
