/** Runs the selected benchmarks, and prints and saves their results. The run can be interrupted at any time. */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { ROOT } from "#harness/root";
import { fail, say } from "../../../../cli/terminal/say.ts";
import { type Bench, BenchRunner } from "./bench.ts";
import { runCleanups } from "./cleanups.ts";
import { buildStealWarnings, readProcStat } from "./machine.ts";
import type { Arguments } from "./options.ts";
import { plot } from "./plot.ts";
import {
  formatAsMarkdown,
  formatAsText,
  getPlotPath,
  hasPlot,
  labelWithReleases,
  mergeResults,
  type Report,
  type SavedResult,
  withoutOtherCommit,
} from "./report.ts";
import type { BenchResult } from "./summary.ts";

const TEAR_DOWN_TIMEOUT_MS = 30_000;

interface OutputPaths {
  /** The path of the JSON file with the raw results. */
  results: string;
  /** The folder that gets `performance.md` and its charts. */
  pages: string;
  /** Whether the page shows the comparison with the commit of `--against`. The results file always has it. */
  showsOtherCommit: boolean;
}
const LAST_RUN_PATHS: OutputPaths = {
  results: ".data/bench/results.json",
  pages: ".data/bench",
  showsOtherCommit: true,
};
const SAVED_PATHS: OutputPaths = {
  results: "test/proof/bench/results.json",
  pages: "docs/contributors",
  showsOtherCommit: false,
};

export class Session {
  readonly #benches: readonly Bench[];
  readonly #args: Arguments;
  readonly #allIds: readonly string[];
  #report: Report | undefined;
  #runner: BenchRunner | undefined;
  #interrupted = false;

  /**
   * Prepares a run, without starting it.
   * @param benches the benchmarks to run
   * @param allBenches all existing benchmarks, in the order of the performance page
   */
  constructor(benches: readonly Bench[], args: Arguments, allBenches: readonly Bench[]) {
    this.#benches = benches;
    this.#args = args;
    this.#allIds = allBenches.map(({ id }) => id);
  }

  async measure(report: Report): Promise<void> {
    const { ids, save } = this.#args;
    this.#report = report;
    for (const bench of this.#benches) {
      const before = readProcStat();
      const result = await this.#runBench(bench, report);
      if (result) {
        result.notes = [...result.notes, ...buildStealWarnings(before, readProcStat())];
        report.results.push(result);
        console.log(formatAsText(result));
      }
      this.#save(report, LAST_RUN_PATHS);
    }
    await runCleanups();
    if (save)
      this.#save(report, SAVED_PATHS, ids.length > 0 ? readResults(SAVED_PATHS) : []);
    const { results, pages } = save ? SAVED_PATHS : LAST_RUN_PATHS;
    say(`written: ${results}, ${pages}/performance.md and plots`);
  }

  #save(
    report: Report,
    paths: OutputPaths,
    earlierResults: readonly SavedResult[] = [],
  ): void {
    writeResults(mergeResults(earlierResults, report, this.#allIds), paths);
  }

  /**
   * Runs one benchmark. If it fails, the error is added to the report's remarks and the result of the completed rounds
   * is returned, so that the other benchmarks still run.
   */
  async #runBench(bench: Bench, report: Report): Promise<BenchResult | undefined> {
    const runner = new BenchRunner(bench);
    this.#runner = runner;
    try {
      return await runner.run(this.#args, (done, total) =>
        say(`${bench.id}: round ${done} of ${total}`),
      );
    } catch (error) {
      // The error is not reported after an interruption, because the interruption's clean-up may have caused it.
      return this.unlessInterrupted(async () => {
        const remark = `${bench.id} was not measured to its end: ${(error as Error).message.split("\n", 1)[0]}`;
        fail(remark);
        report.remarks.push(remark);
        await runCleanups();
        return runner.result;
      });
    }
  }

  /**
   * Handles an interruption, such as Ctrl+C. Prints and saves the results so far, and removes the benchmarks' processes
   * and data.
   */
  async interrupt(): Promise<void> {
    this.#interrupted = true;
    const partialResult = this.#runner?.result;
    const report = this.#report;
    if (
      report &&
      partialResult &&
      !report.results.some(({ id }) => id === partialResult.id)
    ) {
      report.results.push(partialResult);
      console.log(formatAsText(partialResult));
    }
    if (report && report.results.length > 0) {
      report.remarks.push("The run was interrupted.");
      this.#save(report, LAST_RUN_PATHS);
      say(
        `interrupted; measured ${report.results.map(({ id }) => id).join(", ")}, kept in .data/bench`,
      );
    } else say("interrupted; nothing was measured yet");
    // Cleaning up in the middle of a measurement may fail or hang. So errors are ignored, and the wait has a timeout.
    const tearDown = Promise.allSettled([this.#runner?.close()]).then(runCleanups);
    await Promise.race([tearDown, delay(TEAR_DOWN_TIMEOUT_MS)]);
  }

  /**
   * Runs `work`, unless the run has been interrupted. In that case the promise never settles, because the interrupt
   * handler ends the process.
   */
  unlessInterrupted<T>(work: () => Promise<T>): Promise<T> {
    return this.#interrupted ? new Promise<never>(() => {}) : work();
  }
}

export const readSavedResults = (): SavedResult[] => readResults(SAVED_PATHS);

export const writePage = (): void => writeResults(readSavedResults(), SAVED_PATHS);

function writeResults(savedResults: readonly SavedResult[], paths: OutputPaths): void {
  const { results, pages, showsOtherCommit } = paths;
  const folder = join(ROOT, pages);
  rmSync(join(folder, "performance"), { recursive: true, force: true });
  mkdirSync(join(folder, "performance"), { recursive: true });
  writeFileSync(
    join(ROOT, results),
    `${JSON.stringify({ results: savedResults }, roundNumbers, 2)}\n`,
  );
  // The page is built from the file that was just written, whose figures are rounded. So `--page`, which reads that
  // file, later produces exactly the same page.
  const saved = readResults(paths).map((result) =>
    showsOtherCommit ? result : withoutOtherCommit(result),
  );
  writeFileSync(join(folder, "performance.md"), formatAsMarkdown(saved));
  for (const result of saved.filter(hasPlot))
    writeFileSync(join(folder, getPlotPath(result)), plot(labelWithReleases(result)));
}

const roundNumbers = (_: string, value: unknown): unknown =>
  typeof value === "number" && !Number.isInteger(value)
    ? Number(value.toPrecision(5))
    : value;

/**
 * Reads a results file, or returns an empty list if the file doesn't exist. A missing figure is NaN, which JSON stores
 * as null, so null is converted back to NaN.
 */
function readResults({ results }: OutputPaths): SavedResult[] {
  const file = join(ROOT, results);
  if (!existsSync(file)) return [];
  return JSON.parse(readFileSync(file, "utf8"), (_, value) => value ?? Number.NaN)
    .results;
}
