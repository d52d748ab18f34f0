/** Moves the clock of isolated services from one due time to the next, and lets them work at each stop. */
import type { ServiceBroker } from "moleculer";
import { SetupError } from "../../base/util/errors/setup-error.ts";
import { type Clock, later } from "../../base/util/time/clock.ts";
import {
  describePendingWork,
  NotSettledError,
  readDeadline,
  type SettleOptions,
  waitUntilIdle,
} from "./settled.ts";

export class Timeline {
  readonly clock: Clock;
  readonly #onIdle: () => void;
  #aheadMs = 0;

  constructor(baseClock: Clock, onIdle = (): void => {}) {
    this.clock = () => later(baseClock(), this.#aheadMs);
    this.#onIdle = onIdle;
  }

  /** It stops at each due time, so that work runs in the right order, and a timer that a timer sets fires too. */
  async advance(
    broker: ServiceBroker,
    ms: number,
    options?: SettleOptions,
  ): Promise<void> {
    if (!Number.isFinite(ms) || ms < 0)
      throw new SetupError(
        `advance() can't move the clock by ${ms}`,
        "give it a number of milliseconds that is not negative, such as 15 * 60_000",
      );
    const deadlineMs = readDeadline(options);
    const end = this.#aheadMs + ms;
    for (;;) {
      await waitUntilIdle(
        () =>
          describePendingWork(broker.started ? [broker] : [], { ignoresRetries: true }),
        deadlineMs,
      );
      this.#onIdle();
      if (this.#aheadMs >= end) return;
      const now = this.clock().getTime();
      const times = [...listRetryTimes(broker), ...(await findDueTimes(broker))];
      // A job that is overdue by now waits for a rate limit, which follows the real time.
      const next = findEarliest(times.filter((time) => time > now));
      this.#aheadMs = Math.min(end, this.#aheadMs + Math.ceil(next - now));
    }
  }

  /** Waits for retries as `settled(broker)` does, but moves the clock where that function would let time pass. */
  async settle(broker: ServiceBroker, options?: SettleOptions): Promise<void> {
    const deadlineMs = readDeadline(options);
    const end = this.#aheadMs + deadlineMs;
    for (let waitMs = 0; waitMs < Number.POSITIVE_INFINITY;) {
      if (this.#aheadMs + waitMs > end)
        throw new NotSettledError(deadlineMs, [
          ...(await describePendingWork([broker])),
          "advance() can move the clock further",
        ]);
      await this.advance(broker, waitMs, options);
      const next = findEarliest(listRetryTimes(broker));
      waitMs = Math.max(0, Math.ceil(next - this.clock().getTime()));
    }
  }
}

const findEarliest = (times: readonly number[]): number =>
  times.reduce((earliest, time) => Math.min(earliest, time), Number.POSITIVE_INFINITY);

const listRetryTimes = ({ backbone }: ServiceBroker): number[] =>
  [...backbone.activity.workers].flatMap((worker) => worker.listRetryTimes?.() ?? []);

async function findDueTimes({ backbone }: ServiceBroker): Promise<number[]> {
  const dueTimes = await Promise.all(
    [...backbone.activity.workers].map((worker) => worker.findDueTimes?.()),
  );
  return dueTimes.flat().flatMap((dueAt) => dueAt?.getTime() ?? []);
}
