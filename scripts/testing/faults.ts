/** The short form of `npm run faults`. It uses its own servers, because it kills them. */
import { join } from "node:path";
import { ROOT } from "../../cli/installation/folders.ts";
import { say, seconds } from "../../cli/terminal/say.ts";
import { execute, withReport } from "./programs.ts";
import type { Tally } from "./tally.ts";

export async function runFaults(): Promise<Tally> {
  const since = performance.now();
  const results = await withReport<{ name: string; passed: boolean }[]>((path) =>
    execute(process.execPath, [
      "--disable-warning=ExperimentalWarning",
      join(ROOT, "proof/faults/run.ts"),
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
    `faults, short form: ${passed} of ${results.length} scenarios passed, ${seconds(since)}`,
  );
  return { passed, failures };
}
