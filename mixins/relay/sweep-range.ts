/**
 * Decides which part of an outbox the sweep (the periodic search for unpublished rows) must read. Positions are MongoDB
 * cluster times, which only move forward on all servers.
 *
 * Every row is read twice: soon after its insert, and again when no open transaction can commit an earlier row any
 * more. The second read advances the stored position from which the next relay starts.
 */

/**
 * The longest time between a row's insert, which sets its timestamp, and the commit that makes the row visible. MongoDB
 * aborts transactions that are older than 60 s, and checks for them every 30 s.
 */
export const LONGEST_TRANSACTION_MS = 120_000;

/**
 * Computes the horizon: a MongoDB cluster time so old that every transaction which inserted a row before it has ended.
 * That is the cluster time of about two minutes ago. The two minutes are measured on the process's monotonic clock, so
 * that a jump of MongoDB's clock can't move the horizon too far.
 */
export class CommitHorizon {
  readonly #longestTransactionMs: number;
  #samples: { time: bigint; sampledAt: number }[] = [];

  constructor(longestTransactionMs = LONGEST_TRANSACTION_MS) {
    this.#longestTransactionMs = longestTransactionMs;
  }

  /**
   * Records the current cluster time, and returns the latest cluster time before which no more rows can be committed.
   * @param now the current time on the monotonic clock, in milliseconds
   * @returns undefined until a recorded time is older than the longest possible transaction
   */
  advance(now: number, time: bigint): bigint | undefined {
    this.#samples.push({ time, sampledAt: now });
    const oldEnoughIndex = this.#samples.findLastIndex(
      ({ sampledAt }) => now - sampledAt >= this.#longestTransactionMs,
    );
    if (oldEnoughIndex > 0) this.#samples = this.#samples.slice(oldEnoughIndex);
    return oldEnoughIndex < 0 ? undefined : this.#samples[0]?.time;
  }
}

interface ScanStart {
  after: bigint;
  done: () => void;
}

/**
 * Decides whether a sweep (a search for unpublished rows) continues where the previous sweep stopped, or reads an older
 * part of the outbox again.
 */
export class SweepRange {
  readonly #horizon: CommitHorizon;
  readonly #monotonicClock: () => number;
  /**
   * The databases whose outbox was scanned since the last call of `requestRescan`. It is undefined if `requestRescan`
   * was never called.
   */
  #rescannedDatabases: Set<string> | undefined;

  /**
   * @param isResuming true if the change stream resumes at the previous relay's position, so that the scan of the
   * outboxes can resume too
   */
  constructor(horizon: CommitHorizon, monotonicClock: () => number, isResuming: boolean) {
    this.#horizon = horizon;
    this.#monotonicClock = monotonicClock;
    if (!isResuming) this.requestRescan();
  }

  /**
   * Makes the next scan of each outbox also reread the recent rows that the previous scan has already read. Call it
   * when a backup was restored, or when the change stream has lost its position. In both cases, unpublished rows may
   * have appeared before the point at which that scan stopped.
   */
  requestRescan(): void {
    this.#rescannedDatabases = new Set();
  }

  advanceHorizon(time: bigint): bigint | undefined {
    return this.#horizon.advance(this.#monotonicClock(), time);
  }
  /**
   * Returns `after`, the insert time from which the outbox must be scanned. It is `lastReadTime`, or `earliestTime` if
   * that is later or a rescan is due. Call the returned `done` after the scan, to record that the outbox was rescanned.
   * That has no effect if `requestRescan` was called again in between.
   * @param lastReadTime the time up to which the previous scan has read
   */
  begin(database: string, lastReadTime: bigint, earliestTime: bigint): ScanStart {
    const rescannedDatabases = this.#rescannedDatabases;
    const canResume = rescannedDatabases?.has(database) ?? true;
    return {
      after: canResume && lastReadTime > earliestTime ? lastReadTime : earliestTime,
      done: () => void rescannedDatabases?.add(database),
    };
  }
}

export interface ScannedRow {
  arrived: bigint;
  /** True if the row is recorded as published, is marked as waiting for a retry, or has failed permanently. */
  isFinished: boolean;
}

/**
 * Returns the insert time up to which no row still has to be published. For example, for rows with the times 5
 * (finished), 6 (unfinished) and 7 (finished), the result is 5. If the first row is unfinished, the result is `after`,
 * the start of the scanned range.
 * @param rows the rows, ordered by their insert time `arrived`
 */
export function computeFinishedUpTo(after: bigint, rows: readonly ScannedRow[]): bigint {
  const firstUnfinished = rows.find(({ isFinished }) => !isFinished);
  const finishedRows = firstUnfinished
    ? rows.filter(({ arrived }) => arrived < firstUnfinished.arrived)
    : rows;
  return finishedRows.at(-1)?.arrived ?? after;
}
