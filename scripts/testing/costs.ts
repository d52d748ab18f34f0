/** Measures the processor time and the duration of a test run, and prints those of its files. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { cpus } from "node:os";
import { join } from "node:path";
import { ROOT } from "../../cli/installation/folders.ts";
import { formatElapsed, say } from "../../cli/terminal/say.ts";

const MAX_PRINTED_FILES = 10;
const FOLDER = join(ROOT, ".data", "test-costs");
const HEADING = "processor seconds\tseconds\tfile\n";

/**
 * Returns the processor time that the whole machine has used, in milliseconds. The machine is measured instead of this
 * process, because another command may have started the test servers.
 */
const readMachineMs = (): number =>
  cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys, 0);

/**
 * Starts to measure a whole test run.
 * @returns a function that prints the most expensive test files, and the time that the run has used
 */
export function measureCosts(suite: string): () => void {
  const path = join(FOLDER, `${suite}.tsv`);
  const startedAt = performance.now();
  const cpuMsBefore = readMachineMs();
  mkdirSync(FOLDER, { recursive: true });
  writeFileSync(path, HEADING);
  process.env.TEST_COSTS_FILE = path;
  return () => {
    const [, ...rows] = readFileSync(path, "utf8").trim().split("\n");
    rows.sort((a, b) => Number.parseFloat(b) - Number.parseFloat(a));
    if (rows.length > 1) {
      say(`the costliest files, without the shared servers (all are in ${path}):`);
      for (const row of rows.slice(0, MAX_PRINTED_FILES)) {
        const [cpuSeconds = "", wallSeconds = "", file] = row.split("\t");
        console.log(
          `${cpuSeconds.padStart(8)} s in ${wallSeconds.padStart(5)} s  ${file}`,
        );
      }
    }
    const cpuSeconds = Math.round((readMachineMs() - cpuMsBefore) / 1000);
    say(
      `${formatElapsed(startedAt)} on the clock, ${cpuSeconds} s of processor time on the whole machine`,
    );
  };
}
