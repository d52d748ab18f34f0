/**
 * Lets a test wait until its brokers have no work left. That means that all outbox rows are published, all messages and
 * retries are handled, all dead letters are archived, and no job or delayed event is due. A test can then safely assert
 * that something has not happened.
 *
 * It can't see other processes, and does not wait for future timers or for an exhausted rate limit. Stopped brokers,
 * consumers and job runners are ignored.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { ServiceBroker } from "moleculer";
import { SetupError } from "../../base/util/errors/setup-error.ts";
import { rejectUnknownOptions } from "../../base/util/errors/unknown-options.ts";
import type { RetryCount, Worker } from "../../base/util/process/activity.ts";
import { describeUnpublishedRows } from "./unpublished.ts";

export interface SettleOptions {
  /**
   * How long to wait before throwing, in milliseconds. Default: 30,000, which is twice the sum of the default retry
   * delays.
   */
  deadlineMs?: number;
}

export class NotSettledError extends Error {
  /** One sentence for each outbox, consumer or job runner that still has work. */
  readonly busy: readonly string[];

  constructor(deadlineMs: number, busy: readonly string[]) {
    super(`Not settled after ${deadlineMs} ms: ${busy.join("; ")}.`);
    this.name = "NotSettledError";
    this.busy = busy;
  }
}

const POLL_INTERVAL_MS = 5;

/**
 * Waits until the brokers have published and handled all events, and have no job that is running or due. It does not
 * wait for events that can't be published, or that no queue is bound for. Use it in tests instead of sleeping.
 * @throws NotSettledError at the deadline. Its message says what is still busy
 */
export async function settled(
  brokers: ServiceBroker | readonly ServiceBroker[],
  options?: SettleOptions,
): Promise<void> {
  const listNodes = (): ServiceBroker[] =>
    [brokers].flat().filter(({ started, backbone }) => started && backbone);
  if (
    listNodes().some(({ backbone }) => backbone.hasQueues && !backbone.settings.hasAmqp)
  )
    throw new SetupError(
      "settled(broker) can't wait for isolated services",
      "call the method settled() of the object that isolate() has returned",
    );
  await waitUntilIdle(
    () => describePendingWork(listNodes(), { describeOutboxes: describeUnpublishedRows }),
    readDeadline(options),
  );
}

/** @throws SetupError if an option is unknown, or the deadline is not a number */
export function readDeadline(options: SettleOptions = {}): number {
  rejectUnknownOptions("The wait for background work", options, ["deadlineMs"]);
  const { deadlineMs = 30_000 } = options;
  if (typeof deadlineMs === "number" && deadlineMs >= 0) return deadlineMs;
  throw new SetupError(
    `deadlineMs is ${String(deadlineMs)}`,
    "give it a number of milliseconds that is not negative",
  );
}

export async function waitUntilIdle(
  describeWork: () => Promise<string[]>,
  deadlineMs: number,
): Promise<void> {
  const deadline = performance.now() + deadlineMs;
  for (;;) {
    const pendingWork = await describeWork();
    if (pendingWork.length === 0) return;
    if (performance.now() > deadline) throw new NotSettledError(deadlineMs, pendingWork);
    await delay(POLL_INTERVAL_MS);
  }
}

const listWorkers = (nodes: readonly ServiceBroker[]): Worker[] =>
  nodes.flatMap(({ backbone }) => [...backbone.activity.workers]);

const countActivity = (nodes: readonly ServiceBroker[]): number =>
  nodes.reduce((sum, { backbone }) => sum + backbone.activity.steps, 0);

/**
 * Returns how many of a service's messages are waiting in retry queues, from each node's count of the retries that it
 * has sent and not got back. A retry that returns to another node is counted there as `fromElsewhere`, and is
 * subtracted. With a single node nothing is subtracted, because such retries were sent by an earlier process.
 */
function countRetries(counts: readonly RetryCount[]): number {
  const hasSeveralNodes = counts.length > 1;
  return counts.reduce(
    (sum, count) => sum + count.waiting - (hasSeveralNodes ? count.fromElsewhere : 0),
    0,
  );
}

function describeRetries(nodes: readonly ServiceBroker[]): string[] {
  const retryMaps = nodes.map(({ backbone }) => backbone.activity.retries);
  const services = new Set(retryMaps.flatMap((retries) => [...retries.keys()]));
  return [...services].flatMap((service) => {
    const count = countRetries(
      retryMaps.flatMap((retries) => retries.get(service) ?? []),
    );
    return count > 0 ? `${service} waits for retries: ${count}` : [];
  });
}

interface WorkOptions {
  /** Without it, unpublished rows don't count as work, because no relay publishes those of isolated services. */
  describeOutboxes?: typeof describeUnpublishedRows;
  /** If true, retries that are not yet due don't count as work, and neither do the events that wait behind them. */
  ignoresRetries?: boolean;
}

/**
 * Returns one sentence for each piece of unfinished work, or an empty list if the nodes are idle. It checks in the
 * order in which an event travels: outbox, queue, consumer, job. Queues and due jobs are queried only if the in-memory
 * state shows no work. Work can move during the check, so the nodes count as idle only if their activity counters have
 * not changed meanwhile.
 */
export async function describePendingWork(
  nodes: readonly ServiceBroker[],
  { describeOutboxes, ignoresRetries }: WorkOptions = {},
): Promise<string[]> {
  const describeLocalWork = (): string[] => [
    ...listWorkers(nodes).flatMap((worker) => worker.busy() ?? []),
    ...(ignoresRetries ? [] : describeRetries(nodes)),
  ];
  const activityBefore = countActivity(nodes);
  const pendingOutboxes =
    (await describeOutboxes?.(nodes.map(({ backbone }) => backbone))) ?? [];
  const workers = listWorkers(nodes);
  if (pendingOutboxes.length + describeLocalWork().length === 0)
    for (const worker of workers) worker.hurry?.();
  const knownWork = [...pendingOutboxes, ...describeLocalWork()];
  if (knownWork.length > 0) return knownWork;
  const queuedWork = await Promise.all(
    workers
      .filter((worker) => !(ignoresRetries && worker.listRetryTimes?.().length))
      .map((worker) => worker.waiting()),
  );
  const pendingWork = [
    ...queuedWork.flatMap((description) => description ?? []),
    ...describeLocalWork(),
  ];
  return pendingWork.length > 0 || countActivity(nodes) === activityBefore
    ? pendingWork
    : ["new work keeps arriving"];
}
