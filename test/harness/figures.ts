/** Measurements shared by benchmarks and fault runs. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { cpus, totalmem } from "node:os";
import { ROOT } from "./root.ts";

/**
 * Returns a percentile of the values, by the nearest-rank method. A `fraction` of 0.5 gives the median, and 0.99 the
 * p99.
 */
export function percentile(values: readonly number[], fraction: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.max(0, Math.ceil(sorted.length * fraction) - 1)] ?? Number.NaN;
}

/** Returns the resident memory (RSS) of a process in MB, or NaN if the process has exited. */
export function readRssMb(pid: number | undefined): number {
  try {
    const match = /^VmRSS:\s+(\d+) kB$/m.exec(
      readFileSync(`/proc/${pid}/status`, "utf8"),
    );
    return Number(match?.[1]) / 1024;
  } catch {
    return Number.NaN;
  }
}

/** Returns the CPU, memory and Node.js version of the machine on which the measurement runs. */
export const describeMachine = () => ({
  cpu: `${cpus().length} x ${cpus()[0]?.model.trim()}`,
  memory: `${Math.round(totalmem() / 2 ** 30)} GB`,
  node: process.version,
});

/** Returns the short hash of the Git commit that is being measured. */
export const readCurrentCommit = (): string =>
  execFileSync("git", ["rev-parse", "--short", "HEAD"], {
    cwd: ROOT,
    encoding: "utf8",
  }).trim();
