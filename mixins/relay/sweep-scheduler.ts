/** Runs one sweep at a time: regularly, when the change stream has stalled, and when refused rows are due. */
import type { Logger } from "../contracts/tools.ts";
import { messageOfError } from "../util/errors/failure.ts";
import type { RowPublisher } from "./row-publisher.ts";
import { STALLED_MS } from "./sweep-barriers.ts";
import { SweepRunner, type SweepRunnerOptions } from "./sweep-runner.ts";

/** Interval for checking whether refused rows are due. */
const REFUSED_MS = 500;

interface SweepSchedulerOptions
  extends Omit<SweepRunnerOptions, "isKnown" | "publishing" | "publish"> {
  rowPublisher: RowPublisher;
  logger: Logger;
  onRow(database: string): void;
}

export class SweepScheduler {
  readonly #options: SweepSchedulerOptions;
  readonly #sweep: SweepRunner;
  #sweeping: Promise<void> | undefined;
  /** The current sweep has skipped some rows. */
  #hasLeftOut = false;

  constructor(options: SweepSchedulerOptions) {
    const { rowPublisher, onRow } = options;
    this.#options = options;
    this.#sweep = new SweepRunner({
      ...options,
      isKnown: (id) => rowPublisher.pipeline.isKnown(id),
      publishing: (on) => rowPublisher.pipeline.sweepPublishes(on),
      publish: async (database, row) => {
        onRow(database);
        await rowPublisher.window.room();
        if (rowPublisher.window.isHeldBack(database)) {
          this.#hasLeftOut = true;
          return undefined;
        }
        // There are none if the row is in progress, or has just been finished.
        const commands = rowPublisher.pipeline.swept(row._id);
        if (commands.length === 0) return undefined;
        const outcome = rowPublisher.probes.add(row._id);
        rowPublisher.carryOut(commands, database, row);
        return { outcome };
      },
    });
  }

  startTimers(sweepMs: number, stalledMs: () => number): NodeJS.Timeout[] {
    const { refusals } = this.#options.rowPublisher.outcomes;
    return [
      setInterval(() => this.run(), sweepMs),
      setInterval(() => stalledMs() >= STALLED_MS && this.run(), STALLED_MS / 2),
      setInterval(() => refusals.isDue(performance.now()) && this.run(), REFUSED_MS),
    ];
  }

  /** Does nothing while a sweep runs. */
  run(): void {
    if (this.#sweeping || !this.#options.mayGoOn()) return;
    this.#sweeping = this.#sweepOnce().finally(() => {
      this.#sweeping = undefined;
    });
  }

  /** Begins a sweep after the present one. */
  async runNext(): Promise<void> {
    await this.#sweeping;
    this.run();
  }

  async #sweepOnce(): Promise<void> {
    const { rowPublisher, logger, mayGoOn } = this.#options;
    const { pipeline } = rowPublisher;
    const { refusals, counts } = rowPublisher.outcomes;
    try {
      const gaps = pipeline.sweepBegins();
      this.#hasLeftOut = false;
      refusals.sweepBegins();
      const { sent, isComplete, refused } = await this.#sweep.run();
      refusals.sweepEnds(refused, performance.now());
      if (isComplete && !this.#hasLeftOut) pipeline.sweepEnds(gaps);
      counts.swept += sent;
      if (sent > 0) logger.info(`Relay: the sweep published ${sent} rows.`);
    } catch (error) {
      refusals.sweepFailed(performance.now());
      if (mayGoOn()) logger.warn(`Relay: sweep not finished (${messageOfError(error)}).`);
    }
  }
}
