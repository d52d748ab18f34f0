/** Measures the processor time and the duration of a test run and of each test file. */
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  writeFileSync,
} from "node:fs";
import { cpus } from "node:os";
import { join, relative } from "node:path";
import { ROOT } from "../../cli/installation/folders.ts";
import { formatElapsed, say } from "../../cli/terminal/say.ts";

const MAX_PRINTED_FILES = 10;
const FOLDER = join(ROOT, ".data", "test-costs");
const HEADING = "processor seconds\tseconds\tfile\n";
const PROC_STAT_FILE = "/proc/self/stat";

/**
 * Returns the processor time that the whole machine has used, in milliseconds. The machine is measured instead of this
 * process, because another command may have started the test servers.
 */
const readMachineMs = (): number =>
  cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys, 0);

/**
 * Returns the processor time that this process has used, in milliseconds. On Linux, it includes the child processes
 * that have already exited.
 */
function readProcessMs(): number {
  const { user, system } = process.cpuUsage();
  const stat = existsSync(PROC_STAT_FILE) ? readFileSync(PROC_STAT_FILE, "utf8") : "";
  // Reads the fields `cutime` and `cstime` of /proc/self/stat. They are the user and system time of exited child
  // processes, in hundredths of a second.
  const [childUser = 0, childSystem = 0] = stat
    .slice(stat.lastIndexOf(")") + 2)
    .split(" ")
    .slice(13, 15)
    .map(Number);
  return (user + system) / 1000 + (childUser + childSystem) * 10;
}

/**
 * Starts to measure a test file in its Jest worker.
 * @returns a function that appends the file's times to `TEST_COSTS_FILE`, if that variable is set
 */
export function measureFile(path: string): () => void {
  const startedAt = performance.now();
  const cpuMsBefore = readProcessMs();
  return () => {
    const { TEST_COSTS_FILE } = process.env;
    if (!TEST_COSTS_FILE) return;
    const times = [readProcessMs() - cpuMsBefore, performance.now() - startedAt];
    const row = [...times.map((ms) => (ms / 1000).toFixed(1)), relative(ROOT, path)];
    appendFileSync(TEST_COSTS_FILE, `${row.join("\t")}\n`);
  };
}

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
