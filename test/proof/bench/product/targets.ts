/**
 * Starts the installations that the product's benchmarks measure and share: one for this commit, and one for the commit
 * that `--against` names.
 */
import type { BenchSetup, Figures, Goal } from "../lib/bench.ts";
import { registerCleanup } from "../lib/cleanups.ts";
import type { BenchOptions } from "../lib/options.ts";
import { getFigure } from "../lib/summary.ts";
import { CURRENT_CODE, resolveCode } from "./checkout.ts";
import { Installation } from "./installation.ts";
import { Workload } from "./workload.ts";

export interface BenchTarget {
  readonly name: string;
  readonly workload: Workload;
}

let startedTargets: Promise<BenchTarget[]> | undefined;

/**
 * Returns the installations to measure, with this commit's first. The first call starts them, and they run until all
 * benchmarks have ended or one has failed. If the start fails, later calls reject with the same error.
 */
export function getTargets({ against }: BenchOptions): Promise<BenchTarget[]> {
  startedTargets ??= start(against);
  return startedTargets;
}

async function start(against: string | undefined): Promise<BenchTarget[]> {
  const versions = [
    CURRENT_CODE,
    ...(against === undefined ? [] : [resolveCode(against)]),
  ];
  const folders = versions.map(({ name, folder }) => ({ name, root: folder() }));
  const starting = folders.map(async ({ name, root }, portOffset) => ({
    name,
    workload: await Workload.create(await Installation.start(root, portOffset)),
  }));
  // Waits for both starts even if one fails, so that the other has registered all its processes before the clean-up
  // stops them.
  await Promise.allSettled(starting);
  const targets = await Promise.all(starting);
  registerCleanup(async () => {
    startedTargets = undefined;
  });
  return targets;
}

/**
 * Returns one benchmark variant for each installation: one for this commit and, with `--against`, one for the other
 * commit.
 */
export async function createTargetVariants(
  options: BenchOptions,
  measure: (workload: Workload) => Promise<Figures>,
): Promise<BenchSetup> {
  const variants = (await getTargets(options)).map(({ name, workload }) => ({
    name,
    measure: () => measure(workload),
  }));
  return { variants, close: async () => {} };
}

/**
 * Returns a function that divides this commit's value of a metric by the other commit's value. Without `--against`, the
 * function returns NaN.
 */
export const relativeToOtherCommit =
  (metric: string): Goal["value"] =>
  (round) => {
    const otherVariant =
      Object.keys(round).find((name) => name !== CURRENT_CODE.name) ?? "";
    return (
      getFigure(round, CURRENT_CODE.name, metric) / getFigure(round, otherVariant, metric)
    );
  };
