/** What a test run and each of its files have cost. */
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
import { say, seconds } from "../../cli/terminal/say.ts";

const SHOWN_FILES = 10;
const FOLDER = join(ROOT, ".data", "test-costs");
const HEADING = "processor seconds\tseconds\tfile\n";
const STAT = "/proc/self/stat";

/** Counts the whole machine, because the servers may belong to another command. */
const readMachineMs = (): number =>
  cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys, 0);

/** This process and, on Linux, the programs that it has waited for. */
function readOwnMs(): number {
  const { user, system } = process.cpuUsage();
  const stat = existsSync(STAT) ? readFileSync(STAT, "utf8") : "";
  // The fields `cutime` and `cstime`, in hundredths of a second.
  const [childUser = 0, childSystem = 0] = stat
    .slice(stat.lastIndexOf(")") + 2)
    .split(" ")
    .slice(13, 15)
    .map(Number);
  return (user + system) / 1000 + (childUser + childSystem) * 10;
}

/** Starts to measure a file in its worker. @returns a function that records it, if the run is measured */
export function measureFile(path: string): () => void {
  const since = performance.now();
  const usedBefore = readOwnMs();
  return () => {
    const { TEST_COSTS_FILE } = process.env;
    if (!TEST_COSTS_FILE) return;
    const times = [readOwnMs() - usedBefore, performance.now() - since];
    const row = [...times.map((ms) => (ms / 1000).toFixed(1)), relative(ROOT, path)];
    appendFileSync(TEST_COSTS_FILE, `${row.join("\t")}\n`);
  };
}

/** Starts to measure a run. @returns a function that prints the costliest files and the time used since */
export function measureCosts(suite: string): () => void {
  const path = join(FOLDER, `${suite}.tsv`);
  const since = performance.now();
  const usedBefore = readMachineMs();
  mkdirSync(FOLDER, { recursive: true });
  writeFileSync(path, HEADING);
  process.env.TEST_COSTS_FILE = path;
  return () => {
    const [, ...rows] = readFileSync(path, "utf8").trim().split("\n");
    rows.sort((a, b) => Number.parseFloat(b) - Number.parseFloat(a));
    if (rows.length > 1) {
      say(`the costliest files, without the shared servers (all are in ${path}):`);
      for (const row of rows.slice(0, SHOWN_FILES)) {
        const [used = "", clock = "", file] = row.split("\t");
        console.log(`${used.padStart(8)} s in ${clock.padStart(5)} s  ${file}`);
      }
    }
    const used = Math.round((readMachineMs() - usedBefore) / 1000);
    say(
      `${seconds(since)} on the clock, ${used} s of processor time on the whole machine`,
    );
  };
}
