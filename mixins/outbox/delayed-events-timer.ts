/** Moves delayed events into the outbox when they are due. The transaction lets only one node move each. */

import type { Logger } from "../contracts/tools.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { isTransient, messageOfError } from "../util/errors/failure.ts";
import type { Activity, Worker } from "../util/process/activity.ts";
import { runDetached } from "../util/process/async-context.ts";
import type { Clock } from "../util/time/clock.ts";
import { DELAYED, type DelayedRow, delayWakers } from "./delayed-events.ts";
import { ON_ARRIVAL } from "./row.ts";
import type { Store } from "./store.ts";
import type { Tx } from "./tx.ts";

/** Events of other nodes are noticed after this time at the latest. */
const POLL_MS = 10_000;
const BATCH = 50;

async function releaseDue(tx: Tx): Promise<void> {
  const delayed = ownCollection<DelayedRow>(tx, DELAYED);
  const due = await delayed
    .find(
      { _id: { $lt: `${tx.now.toISOString()}/~` } },
      { sort: { _id: 1 }, limit: BATCH },
    )
    .toArray();
  await delayed.deleteMany({ _id: { $in: due.map(({ _id }) => _id) } });
  for (const { row } of due) tx.enqueue({ ...row, arrived: ON_ARRIVAL });
}

/** @returns a function that stops it */
export function startDelayedEventsTimer(
  service: string,
  store: Store<string>,
  { clock, activity }: { clock: Clock; activity: Activity },
  logger: Logger,
): () => void {
  const delayed = ownCollection<DelayedRow>(store.db, DELAYED);
  let timer: NodeJS.Timeout | undefined;
  let nextAt = Number.POSITIVE_INFINITY;
  let turn = Promise.resolve();
  let isStopped = false;
  let isReleasing = false;
  /** Whether the service has had a delayed event. If not, `settled()` need not read the collection. */
  let isUsed = false;

  const findFirst = () =>
    delayed.findOne({}, { sort: { _id: 1 }, projection: { dueAt: 1 } });
  const wake = (dueAt?: Date): void => {
    isUsed ||= dueAt !== undefined;
    const left = dueAt ? dueAt.getTime() - clock().getTime() : POLL_MS;
    const inMs = Math.max(0, Math.min(left, POLL_MS));
    if (isStopped || performance.now() + inMs >= nextAt) return;
    nextAt = performance.now() + inMs;
    clearTimeout(timer);
    timer = setTimeout(() => {
      turn = turn.then(look);
    }, inMs).unref();
  };
  const look = async (): Promise<void> => {
    if (isStopped) return;
    nextAt = Number.POSITIVE_INFINITY;
    try {
      const first = await findFirst();
      isReleasing = first !== null && first.dueAt <= clock() && !isStopped;
      if (isReleasing) await store.inTransaction(releaseDue);
      wake(first?.dueAt);
    } catch (error) {
      // The relay and the consumers report an outage of MongoDB.
      if (!isStopped && !isTransient(error))
        logger.warn(`Delayed events wait for another try (${messageOfError(error)}).`);
      wake();
    } finally {
      isReleasing = false;
    }
  };

  const worker: Worker = {
    busy: () => (isReleasing ? `${service} publishes delayed events` : undefined),
    async waiting() {
      await turn;
      const first = isUsed && (await findFirst());
      if (!first || first.dueAt > clock()) return undefined;
      wake(first.dueAt);
      return `${service} has delayed events that are due`;
    },
  };

  activity.workers.add(worker);
  delayWakers.set(store.db, (dueAt) => runDetached(() => wake(dueAt)));
  turn = look();
  return () => {
    isStopped = true;
    activity.workers.delete(worker);
    clearTimeout(timer);
  };
}
