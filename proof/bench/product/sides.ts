/** The installations that the product's benchmarks share: this commit, and the one that `--against` names. */
import type { Figures, Goal, Opened } from "../lib/bench.ts";
import { child } from "../lib/children.ts";
import type { BenchOptions } from "../lib/options.ts";
import { figure } from "../lib/summary.ts";
import { codeOf, THIS_CODE } from "./checkout.ts";
import { Estate } from "./estate.ts";
import { Installation } from "./installation.ts";

export interface Side {
  readonly name: string;
  readonly estate: Estate;
}

let started: Promise<Side[]> | undefined;

/** This commit comes first. They run until the end of the run, or until a benchmark fails. A failed start is not repeated. */
export function sidesOf({ against }: BenchOptions): Promise<Side[]> {
  started ??= start(against);
  return started;
}

async function start(against: string | undefined): Promise<Side[]> {
  const codes = [THIS_CODE, ...(against === undefined ? [] : [codeOf(against)])];
  const folders = codes.map(({ name, folder }) => ({ name, root: folder() }));
  const starting = folders.map(async ({ name, root }, place) => ({
    name,
    estate: await Estate.settle(await Installation.start(root, place)),
  }));
  // After a failure, the other side must have registered all its processes before they are stopped.
  await Promise.allSettled(starting);
  const sides = await Promise.all(starting);
  child(async () => {
    started = undefined;
  });
  return sides;
}

/** Makes a variant of each side. */
export async function onEachSide(
  options: BenchOptions,
  measure: (estate: Estate) => Promise<Figures>,
): Promise<Opened> {
  const variants = (await sidesOf(options)).map(({ name, estate }) => ({
    name,
    measure: () => measure(estate),
  }));
  return { variants, close: async () => {} };
}

/** The metric of this commit, divided by that of the other one. NaN without `--against`. */
export const ofTheOther =
  (metric: string): Goal["value"] =>
  (round) => {
    const other = Object.keys(round).find((name) => name !== THIS_CODE.name) ?? "";
    return figure(round, THIS_CODE.name, metric) / figure(round, other, metric);
  };
