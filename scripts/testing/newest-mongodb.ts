/** Runs the library's tests on the newest MongoDB, which an application may use long before the product does. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { BIN_DIR } from "../../cli/installation/folders.ts";
import { startMongod } from "../../cli/servers/mongod.ts";
import { type JestRun, runJest } from "./jest.ts";
import { withCleanUp } from "./programs.ts";
import type { TestResult } from "./results.ts";
import { listTestFiles } from "./suites.ts";

/** The newest release series on conda-forge. */
const SERIES = "8.3";
const LIBRARY_TESTS = /^test\/integration\/(library|backbone)\//;

export function runOnNewestMongo({ servers, workers }: JestRun): Promise<TestResult> {
  const dataDir = mkdtempSync(join(tmpdir(), "residents-mongo-"));
  const options = { dataDir, binDir: BIN_DIR, port: 27_217, forTests: true };
  const starting = startMongod({ ...options, series: SERIES });
  const run = async (): Promise<TestResult> => {
    const { failures, ...counts } = await runJest({
      servers: { ...servers, mongoUrl: (await starting).url },
      workers,
      files: listTestFiles().filter((file) => LIBRARY_TESTS.test(file)),
    });
    return { ...counts, failures: failures.map((line) => `MongoDB ${SERIES}: ${line}`) };
  };
  return withCleanUp(run, () =>
    starting
      .then(({ stop }) => stop())
      .finally(() => rmSync(dataDir, { recursive: true, force: true })),
  );
}
