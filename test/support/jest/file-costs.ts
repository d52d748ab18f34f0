/** Measures the processor time and the duration of a test file, for `scripts/testing/costs.ts`. */
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";

const ROOT = join(import.meta.dirname, "../../..");
const PROC_STAT_FILE = "/proc/self/stat";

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
