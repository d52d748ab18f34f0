/**
 * Moves delayed events into the outbox when they are due. The move is a transaction, so only one node moves each event.
 */

import type { Logger } from "../base/contracts/tools.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { isTransient, messageOfError } from "../base/util/errors/failure.ts";
import type { Activity, Worker } from "../base/util/process/activity.ts";
import { runDetached } from "../base/util/process/async-context.ts";
import type { Clock } from "../base/util/time/clock.ts";
import {
  DELAYED_EVENTS,
  type DelayedRow,
  delayedEventListeners,
} from "./delayed-events.ts";
import { SET_BY_SERVER } from "./row.ts";
import type { Store } from "./store.ts";
import type { Tx } from "./tx.ts";

/** The interval at which a node looks for delayed events that other nodes have stored. */
const POLL_MS = 10_000;
const BATCH_SIZE = 50;

async function releaseDueEvents(tx: Tx): Promise<void> {
  const delayedEvents = libraryCollection<DelayedRow>(tx, DELAYED_EVENTS);
  const dueEvents = await delayedEvents
    .find(
      { _id: { $lt: `${tx.now.toISOString()}/~` } },
      { sort: { _id: 1 }, limit: BATCH_SIZE },
    )
    .toArray();
  await delayedEvents.deleteMany({ _id: { $in: dueEvents.map(({ _id }) => _id) } });
  for (const { row } of dueEvents) tx.enqueue({ ...row, arrived: SET_BY_SERVER });
}

/**
 * Starts the timer that moves a service's due events into its outbox.
 * @returns a function that stops the timer
 */
export function startDelayedEventsTimer(
  service: string,
  store: Store<string>,
  { clock, activity }: { clock: Clock; activity: Activity },
  logger: Logger,
): () => void {
  const delayedEvents = libraryCollection<DelayedRow>(store.db, DELAYED_EVENTS);
  let timer: NodeJS.Timeout | undefined;
  let nextCheckAt = Number.POSITIVE_INFINITY;
  let currentCheck = Promise.resolve();
  let isStopped = false;
  let isReleasing = false;
  /**
   * Whether the service has had any delayed event. If it has not, the test helper `settled()` need not read the
   * collection.
   */
  let hasHadDelayedEvents = false;

  const findEarliest = () =>
    delayedEvents.findOne({}, { sort: { _id: 1 }, projection: { dueAt: 1 } });
  const scheduleCheck = (dueAt?: Date): void => {
    hasHadDelayedEvents ||= dueAt !== undefined;
    const untilDueMs = dueAt ? dueAt.getTime() - clock().getTime() : POLL_MS;
    const delayMs = Math.max(0, Math.min(untilDueMs, POLL_MS));
    if (isStopped || performance.now() + delayMs >= nextCheckAt) return;
    nextCheckAt = performance.now() + delayMs;
    clearTimeout(timer);
    timer = setTimeout(() => {
      currentCheck = currentCheck.then(checkForDueEvents);
    }, delayMs).unref();
  };
  const checkForDueEvents = async (): Promise<void> => {
    if (isStopped) return;
    nextCheckAt = Number.POSITIVE_INFINITY;
    try {
      const earliest = await findEarliest();
      isReleasing = earliest !== null && earliest.dueAt <= clock() && !isStopped;
      if (isReleasing) await store.inTransaction(releaseDueEvents);
      scheduleCheck(earliest?.dueAt);
    } catch (error) {
      // Transient errors are not logged, because the relay and the consumers already report an outage of MongoDB.
      if (!isStopped && !isTransient(error))
        logger.warn(`Delayed events wait for another try (${messageOfError(error)}).`);
      scheduleCheck();
    } finally {
      isReleasing = false;
    }
  };

  const worker: Worker = {
    busy: () => (isReleasing ? `${service} publishes delayed events` : undefined),
    async waiting() {
      await currentCheck;
      const earliest = hasHadDelayedEvents && (await findEarliest());
      if (!earliest || earliest.dueAt > clock()) return undefined;
      scheduleCheck(earliest.dueAt);
      return `${service} has delayed events that are due`;
    },
    findDueTimes: async () =>
      hasHadDelayedEvents ? [(await findEarliest())?.dueAt] : [],
  };

  activity.workers.add(worker);
  delayedEventListeners.set(store.db, (dueAt) => runDetached(() => scheduleCheck(dueAt)));
  currentCheck = checkForDueEvents();
  return () => {
    isStopped = true;
    activity.workers.delete(worker);
    clearTimeout(timer);
  };
}
