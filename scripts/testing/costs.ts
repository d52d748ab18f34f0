/** What a test run has cost. */
import { cpus } from "node:os";
import { say, seconds } from "../../cli/terminal/say.ts";
import type { Tally } from "./tally.ts";

const SHOWN_FILES = 10;

/** Counts the whole machine, because the servers may belong to another command. */
const readProcessorMs = (): number =>
  cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys, 0);

/** Starts to measure. @returns a function that prints the slowest files and the time used since */
export function measureCosts(): (tallies: readonly Tally[]) => void {
  const since = performance.now();
  const usedBefore = readProcessorMs();
  return (tallies) => {
    const slowest = tallies
      .flatMap(({ durations = [] }) => durations)
      .sort((a, b) => b.ms - a.ms)
      .slice(0, SHOWN_FILES);
    if (slowest.length > 1) {
      say("the costliest files, by the clock:");
      for (const { file, ms } of slowest)
        console.log(`${(ms / 1000).toFixed(1).padStart(8)} s  ${file}`);
    }
    const used = Math.round((readProcessorMs() - usedBefore) / 1000);
    say(
      `${seconds(since)} on the clock, ${used} s of processor time on the whole machine`,
    );
  };
}
