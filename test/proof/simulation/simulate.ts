/** Runs the simulation many times with fast-check, which reduces a failing run to the shortest one that still fails. */
import * as fc from "fast-check";
import { checkProperty } from "#harness/check-property";
import { type Parts, realParts } from "./parts.ts";
import { World } from "./world.ts";

export interface SimulationOptions {
  runs: number;
  seed: number;
  parts?: Partial<Parts>;
  /** Whether to search for the shortest failing run after a failure. The default is true. */
  shrink?: boolean;
  onProgress?: (completedRuns: number) => void;
}

export interface SimulationReport {
  runs: number;
  seed: number;
  /** How often each kind of step was taken, summed over all runs. */
  actionCounts: Record<string, number>;
  /** The violated invariant and the steps that led to it, or undefined if no run has violated an invariant. */
  failure: { fault: string; trace: string[]; randomNumbers: number[] } | undefined;
}

const MAX_RANDOM_NUMBERS = 400;

export async function simulate(options: SimulationOptions): Promise<SimulationReport> {
  const { runs, seed, parts = {}, onProgress, shrink = true } = options;
  const actionCounts: Record<string, number> = {};
  let completedRuns = 0;
  const randomNumbers = fc.array(fc.nat(0xffff), {
    maxLength: MAX_RANDOM_NUMBERS,
    size: "max",
  });
  const property = fc.property(randomNumbers, (numbers) => {
    const world = new World({ ...realParts, ...parts }, numbers);
    world.run();
    for (const name of world.log) actionCounts[name] = (actionCounts[name] ?? 0) + 1;
    if (++completedRuns % 1_000 === 0) onProgress?.(completedRuns);
  });
  const details = await checkProperty(property, {
    seed,
    numRuns: runs,
    endOnFailure: !shrink,
  });
  const [numbers] = details.counterexample ?? [];
  return {
    runs: details.numRuns,
    seed,
    actionCounts,
    failure: numbers && {
      fault: getErrorMessage(details.errorInstance),
      trace: replayTrace(numbers, parts),
      randomNumbers: numbers,
    },
  };
}

const getErrorMessage = (error: unknown): string =>
  error instanceof Error ? error.message : String(error);

function replayTrace(numbers: number[], parts: Partial<Parts>): string[] {
  const world = new World({ ...realParts, ...parts }, numbers);
  try {
    world.run();
  } catch {
    // The error is ignored, because this replays a failing run only to get its steps.
  }
  return world.log;
}
