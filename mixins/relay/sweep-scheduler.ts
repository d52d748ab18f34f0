/**
 * Schedules the sweep, the relay's search for unpublished outbox rows. A sweep runs at a fixed interval, when the
 * change stream has stalled, and when rows that RabbitMQ refused are due for a retry. Only one sweep runs at a time.
 */
import type { Logger } from "../base/contracts/tools.ts";
import { messageOfError } from "../base/util/errors/failure.ts";
import type { RowPublisher } from "./row-publisher.ts";
import { STREAM_STALL_TIMEOUT_MS } from "./sweep-barriers.ts";
import { SweepRunner, type SweepRunnerOptions } from "./sweep-runner.ts";

/** How often the scheduler checks whether rows that RabbitMQ refused are due for a retry. */
const RETRY_CHECK_INTERVAL_MS = 500;

interface SweepSchedulerOptions
  extends Omit<SweepRunnerOptions, "isKnown" | "publishing" | "publish"> {
  rowPublisher: RowPublisher;
  logger: Logger;
  onRow(database: string): void;
}

export class SweepScheduler {
  readonly #options: SweepSchedulerOptions;
  readonly #runner: SweepRunner;
  #currentSweep: Promise<void> | undefined;
  /** True if the current search has skipped unpublished rows because the writes to their database are failing. */
  #hasSkippedRows = false;

  constructor(options: SweepSchedulerOptions) {
    const { rowPublisher, onRow } = options;
    this.#options = options;
    this.#runner = new SweepRunner({
      ...options,
      isKnown: (id) => rowPublisher.pipeline.isKnown(id),
      publishing: (isPublishing) =>
        rowPublisher.pipeline.setSweepPublishing(isPublishing),
      publish: async (database, row) => {
        onRow(database);
        await rowPublisher.window.waitForCapacity();
        if (rowPublisher.window.isThrottled(database)) {
          this.#hasSkippedRows = true;
          return undefined;
        }
        // The pipeline returns no commands if the row is already being published, or has just been finished.
        const commands = rowPublisher.pipeline.onSweptRow(row._id);
        if (commands.length === 0) return undefined;
        const outcome = rowPublisher.probes.add(row._id);
        rowPublisher.execute(commands, database, row);
        return { outcome };
      },
    });
  }

  startTimers(sweepMs: number, stalledMs: () => number): NodeJS.Timeout[] {
    const { refusals } = this.#options.rowPublisher.outcomes;
    return [
      setInterval(() => this.run(), sweepMs),
      setInterval(
        () => stalledMs() >= STREAM_STALL_TIMEOUT_MS && this.run(),
        STREAM_STALL_TIMEOUT_MS / 2,
      ),
      setInterval(
        () => refusals.isDue(performance.now()) && this.run(),
        RETRY_CHECK_INTERVAL_MS,
      ),
    ];
  }

  /** Starts a sweep (a search for unpublished rows), unless one is already running. */
  run(): void {
    if (this.#currentSweep || !this.#options.shouldContinue()) return;
    this.#currentSweep = this.#sweepOnce().finally(() => {
      this.#currentSweep = undefined;
    });
  }

  /** Waits until the current sweep (a search for unpublished rows) has ended, and then starts a new one. */
  async runNext(): Promise<void> {
    await this.#currentSweep;
    this.run();
  }

  async #sweepOnce(): Promise<void> {
    const { rowPublisher, logger, shouldContinue } = this.#options;
    const { pipeline } = rowPublisher;
    const { refusals, counts } = rowPublisher.outcomes;
    try {
      const gaps = pipeline.onSweepStart();
      this.#hasSkippedRows = false;
      refusals.onSweepStart();
      const { sentCount, isComplete, refusedKeys } = await this.#runner.run();
      refusals.onSweepEnd(refusedKeys, performance.now());
      if (isComplete && !this.#hasSkippedRows) pipeline.onSweepEnd(gaps);
      counts.swept += sentCount;
      if (sentCount > 0) logger.info(`Relay: the sweep published ${sentCount} rows.`);
    } catch (error) {
      refusals.onSweepFailure(performance.now());
      if (shouldContinue())
        logger.warn(`Relay: sweep not finished (${messageOfError(error)}).`);
    }
  }
}
