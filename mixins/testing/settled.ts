/**
 * Waits until the brokers of a test have nothing left to do: their outbox rows are published, their consumers have handled
 * every message and retry, dead letters are archived, and no job or delayed event is due. What a test does not find
 * afterwards has not happened.
 *
 * It can't see other processes, and does not wait for a later time: for timers, or for a rate limit that is exhausted.
 * Stopped brokers, consumers and job runners are left out.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { ServiceBroker } from "moleculer";
import type { RetryCount, Worker } from "../util/process/activity.ts";
import { unpublished } from "./unpublished.ts";

export interface SettleOptions {
  /** When to give up, in milliseconds. Default: 30,000, twice the time of all retries. */
  deadlineMs?: number;
}

export class NotSettledError extends Error {
  /** One sentence for each part that still has work. */
  readonly busy: readonly string[];

  constructor(deadlineMs: number, busy: readonly string[]) {
    super(`Not settled after ${deadlineMs} ms: ${busy.join("; ")}.`);
    this.name = "NotSettledError";
    this.busy = busy;
  }
}

const EVERY_MS = 5;

/** @throws NotSettledError at the deadline, which names what is still busy */
export function settled(
  brokers: ServiceBroker | readonly ServiceBroker[],
  options?: SettleOptions,
): Promise<void> {
  return waitUntilIdle(brokers, unpublished, options);
}

/** For an isolated service, whose outbox no relay publishes. */
export const jobsSettled = (
  broker: ServiceBroker,
  options?: SettleOptions,
): Promise<void> => waitUntilIdle(broker, async () => [], options);

async function waitUntilIdle(
  brokers: ServiceBroker | readonly ServiceBroker[],
  findRows: typeof unpublished,
  { deadlineMs = 30_000 }: SettleOptions = {},
): Promise<void> {
  const deadline = performance.now() + deadlineMs;
  for (;;) {
    const nodes = [brokers].flat().filter(({ started, backbone }) => started && backbone);
    const busy = await look(nodes, findRows);
    if (busy.length === 0) return;
    if (performance.now() > deadline) throw new NotSettledError(deadlineMs, busy);
    await delay(EVERY_MS);
  }
}

const workersOf = (nodes: readonly ServiceBroker[]): Worker[] =>
  nodes.flatMap(({ backbone }) => [...backbone.activity.workers]);

const stepsOf = (nodes: readonly ServiceBroker[]): number =>
  nodes.reduce((sum, { backbone }) => sum + backbone.activity.steps, 0);

/**
 * A retry may return to another node than the one that sent it. If a service has only one, its retries from elsewhere
 * were sent by an earlier process, and must not hide its own.
 */
function countRetries(counts: readonly RetryCount[]): number {
  const isShared = counts.length > 1;
  return counts.reduce(
    (sum, one) => sum + one.waiting - (isShared ? one.fromElsewhere : 0),
    0,
  );
}

function busyHere(nodes: readonly ServiceBroker[]): string[] {
  const all = nodes.map(({ backbone }) => backbone.activity.retries);
  const services = new Set(all.flatMap((retries) => [...retries.keys()]));
  return [
    ...workersOf(nodes).flatMap((worker) => worker.busy() ?? []),
    ...[...services].flatMap((service) => {
      const count = countRetries(all.flatMap((retries) => retries.get(service) ?? []));
      return count > 0 ? `${service} waits for retries: ${count}` : [];
    }),
  ];
}

/**
 * Follows an event's way: outbox, queue, consumer, job. The servers are asked only when the counters show nothing. Work may
 * move on behind the look, so it counts only if no step was made meanwhile.
 */
async function look(
  nodes: readonly ServiceBroker[],
  findRows: typeof unpublished,
): Promise<string[]> {
  const steps = stepsOf(nodes);
  const rows = await findRows(nodes.map(({ backbone }) => backbone));
  const workers = workersOf(nodes);
  if (rows.length + busyHere(nodes).length === 0)
    for (const worker of workers) worker.hurry?.();
  const known = [...rows, ...busyHere(nodes)];
  if (known.length > 0) return known;
  const waiting = await Promise.all(workers.map((worker) => worker.waiting()));
  const busy = [...waiting.flatMap((one) => one ?? []), ...busyHere(nodes)];
  return busy.length > 0 || stepsOf(nodes) === steps ? busy : ["new work keeps arriving"];
}
