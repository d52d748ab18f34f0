/** Reads the system's final state for the checker, at a moment when no work is in progress. */
import type { Snapshot } from "./checker.ts";
import { areConsumed } from "./snapshot.ts";

export type WorkState = Pick<Snapshot, "queues" | "jobs" | "rows" | "consumers">;

/** Limits the reads, so that the loop also ends if new work appears after every wait. */
const MAX_READS = 3;

const isAllDone = ({ jobs, rows, consumers }: WorkState): boolean =>
  jobs.length === 0 &&
  rows.every(({ published }) => published) &&
  areConsumed(rows, consumers);

/**
 * Waits until the system is quiet (has no work in progress), and then reads its state. A timer can fall due after the
 * wait, so both steps are repeated if the read finds work or an event was written during it. Repeating can't hide a
 * lost event or a stuck job, because with either the system never becomes quiet again.
 */
export async function readWhenQuiet(
  waitForQuiet: () => Promise<boolean>,
  read: () => Promise<WorkState>,
  countRows: () => Promise<number>,
): Promise<{ isQuiet: boolean; work: WorkState }> {
  for (let reads = 1; ; reads++) {
    const isQuiet = await waitForQuiet();
    const rowsBefore = await countRows();
    const work = await read();
    const isStable = isAllDone(work) && (await countRows()) === rowsBefore;
    if (!isQuiet || reads === MAX_READS || isStable) return { isQuiet, work };
  }
}
