/**
 * Runs the short form of `npm run faults`, which kills processes under load. These scenarios start their own MongoDB
 * and RabbitMQ, because they kill those too.
 */
import { join } from "node:path";
import { ROOT } from "../../cli/installation/folders.ts";
import { formatElapsed, say } from "../../cli/terminal/say.ts";
import { execute, withReport } from "./programs.ts";
import type { TestResult } from "./results.ts";

export async function runFaults(): Promise<TestResult> {
  const startedAt = performance.now();
  const results = await withReport<{ name: string; passed: boolean }[]>((path) =>
    execute(process.execPath, [
      "--disable-warning=ExperimentalWarning",
      join(ROOT, "test/proof/faults/run.ts"),
      "--short",
      "--no-report",
      `--out=${path}`,
    ]),
  );
  if (!results?.length)
    return { passed: 0, failures: ["faults, short form: no results"] };
  const failures = results.flatMap(({ name, passed }) =>
    passed ? [] : `faults, short form: ${name}`,
  );
  const passed = results.length - failures.length;
  say(
    `faults, short form: ${passed} of ${results.length} scenarios passed, ${formatElapsed(startedAt)}`,
  );
  return { passed, failures };
}
