/**
 * Decides which part of an outbox the sweep has to read. Times are those of the cluster, which only move forward, in all
 * its nodes.
 *
 * Every row is read twice: soon after it has arrived, and again when no transaction can add an earlier one any more.
 * The second reading moves the stored time from which the next relay begins.
 */

/**
 * A row gets its time of arrival at its insert, but is visible only after its commit, at most this many milliseconds later:
 * MongoDB aborts transactions that are older than 60 s, and looks for them every 30 s.
 */
export const LONGEST_TRANSACTION_MS = 120_000;

/**
 * The latest time before which no more rows can appear. Measured by the process's monotonic clock, so that a server
 * whose clock jumps can't move it too far.
 */
export class Horizon {
  readonly #longestMs: number;
  #seen: { time: bigint; at: number }[] = [];

  constructor(longestMs = LONGEST_TRANSACTION_MS) {
    this.#longestMs = longestMs;
  }

  /**
   * @param time the cluster's time at the monotonic time `now`, in milliseconds
   * @returns undefined: not known yet
   */
  at(now: number, time: bigint): bigint | undefined {
    this.#seen.push({ time, at: now });
    const reached = this.#seen.findLastIndex(({ at }) => now - at >= this.#longestMs);
    if (reached > 0) this.#seen = this.#seen.slice(reached);
    return reached < 0 ? undefined : this.#seen[0]?.time;
  }
}

interface Reading {
  after: bigint;
  done: () => void;
}

/** Whether the sweep goes on where the last one has stopped. */
export class SweepRange {
  readonly #horizon: Horizon;
  readonly #monotonic: () => number;
  /** The outboxes that were read since the last `startOver`. undefined: it was never called. */
  #readSince: Set<string> | undefined;

  /** @param continues the change stream goes on where that of the last relay has stopped, and so does the sweep */
  constructor(horizon: Horizon, monotonic: () => number, continues: boolean) {
    this.#horizon = horizon;
    this.#monotonic = monotonic;
    if (!continues) this.startOver();
  }

  /**
   * Everything after the stored time is read again: the change stream has lost its position and may have missed transactions
   * that were open, or a backup was restored.
   */
  startOver(): void {
    this.#readSince = new Set();
  }

  horizon(time: bigint): bigint | undefined {
    return this.#horizon.at(this.#monotonic(), time);
  }
  /**
   * Returns the time after which the sweep reads this outbox, which is never before `least`. Call `done` after reading; it has no
   * effect if `startOver` was called in between.
   * @param read how far the last sweep came
   */
  begin(database: string, read: bigint, least: bigint): Reading {
    const since = this.#readSince;
    const goesOn = since?.has(database) ?? true;
    return {
      after: goesOn && read > least ? read : least,
      done: () => void since?.add(database),
    };
  }
}

export interface Arrival {
  arrived: bigint;
  /** It has a receipt, or was left to the sweep, or has failed. */
  isFinished: boolean;
}

/** @param rows in order of arrival @returns the time up to which all are finished, or `after` */
export function settledUpTo(after: bigint, rows: readonly Arrival[]): bigint {
  const open = rows.find(({ isFinished }) => !isFinished);
  const settled = open ? rows.filter(({ arrived }) => arrived < open.arrived) : rows;
  return settled.at(-1)?.arrived ?? after;
}
