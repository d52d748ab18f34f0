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
 * A timer can fall due after the quiet, so a read is repeated if it finds work, or if an event was written during it. That
 * hides no lost event and no stuck job, because with either the system does not become quiet again.
 */
export async function readAtRest(
  quiet: () => Promise<boolean>,
  read: () => Promise<Work>,
  countRows: () => Promise<number>,
): Promise<{ isQuiet: boolean; work: Work }> {
  for (let reads = 1; ; reads++) {
    const isQuiet = await quiet();
    const rowsBefore = await countRows();
    const work = await read();
    const isSettled = isAtRest(work) && (await countRows()) === rowsBefore;
    if (!isQuiet || reads === MOST_READS || isSettled) return { isQuiet, work };
  }
}
