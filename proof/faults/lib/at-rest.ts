/** Reads what the checker judges at a moment when nothing moves. */
import type { Snapshot } from "./checker.ts";
import { areConsumed } from "./snapshot.ts";

export type Work = Pick<Snapshot, "queues" | "jobs" | "rows" | "consumers">;

/** Bounds the reads of a system that comes to rest again and again. */
const MOST_READS = 3;

const isAtRest = ({ jobs, rows, consumers }: Work): boolean =>
  jobs.length === 0 &&
  rows.every(({ published }) => published) &&
  areConsumed(rows, consumers);

/**
 * A timer can fall due between the quiet and the read, so a read that finds work is repeated. That hides no lost event and
 * no stuck job, because with either the system does not become quiet again.
 */
export async function readAtRest(
  quiet: () => Promise<boolean>,
  read: () => Promise<Work>,
): Promise<{ isQuiet: boolean; work: Work }> {
  for (let reads = 1; ; reads++) {
    const isQuiet = await quiet();
    const work = await read();
    if (!isQuiet || reads === MOST_READS || isAtRest(work)) return { isQuiet, work };
  }
}
