/** Measurements and assertions for scenarios, about interruptions of work, memory use, HTTP statuses and dead letters. */
import { setTimeout as delay } from "node:timers/promises";
import { readRssMb } from "#harness/figures";
import { countUnpublished } from "#harness/outbox";
import { waitFor } from "#harness/waits";
import { EFFECTS, type EffectDoc } from "../probe/documents.ts";
import type { FaultNode } from "./fault-node.ts";
import type { Lab } from "./lab.ts";
import type { WriteResponse } from "./rest-writes.ts";

/**
 * Returns a node's memory use in MB. It takes the lowest of three samples a second apart, to ignore short-lived
 * allocations.
 */
export async function sampleMemory(node: FaultNode): Promise<number> {
  const samples = [await node.measureLiveMemory()];
  while (samples.length < 3) {
    await delay(1_000);
    samples.push(await node.measureLiveMemory());
  }
  return Math.min(...samples);
}

/**
 * A new process's memory grows under load at first, and for longer on a slow machine. So it is sampled up to four
 * times, 15 s apart, until it has grown by at most 2 MB between two samples.
 */
const WARM_UP = { windowMs: 15_000, windows: 4, settledMb: 2 };

/**
 * Waits until a node's memory use has stopped growing under load, but for only about a minute.
 * @returns the memory use in MB, as the baseline for measuring later growth
 */
export async function waitForStableMemory(node: FaultNode): Promise<number> {
  let currentMb = Number.NEGATIVE_INFINITY;
  for (let window = 0; window < WARM_UP.windows; window++) {
    await delay(WARM_UP.windowMs);
    const previousMb = currentMb;
    currentMb = await sampleMemory(node);
    if (currentMb - previousMb <= WARM_UP.settledMb) break;
  }
  return currentMb;
}

/**
 * Returns the longest interval between `from` and `to` that contains none of the `times`. For example, the times 2 and
 * 3 in the range from 0 to 10 give 7.
 */
export function findLongestGap(
  times: readonly number[],
  from: number,
  to: number,
): number {
  const timesInRange = times
    .filter((time) => time >= from && time <= to)
    .sort((a, b) => a - b);
  return [...timesInRange, to].reduce(
    ({ longest, last }, time) => ({
      longest: Math.max(longest, time - last),
      last: time,
    }),
    {
      longest: 0,
      last: from,
    },
  ).longest;
}

/** Samples a process's resident memory until the returned `end` is called. `end` returns the peak in MB. */
export function watchMemory(pid: () => number): { end: () => number } {
  let peakMb = 0;
  const sample = (): void => {
    const currentMb = readRssMb(pid());
    if (currentMb > peakMb) peakMb = currentMb;
  };
  sample();
  const timer = setInterval(sample, 200);
  return {
    end: () => {
      clearInterval(timer);
      return peakMb;
    },
  };
}

/**
 * Returns the times at which a test consumer has handled events, by that consumer's clock. With `pid`, only the events
 * that this process has handled count.
 */
export async function readEffectTimes(
  lab: Lab,
  consumer: string,
  pid?: number,
): Promise<number[]> {
  const filter = pid === undefined ? {} : { pid };
  const effects = await lab
    .database(consumer)
    .collection<EffectDoc>(EFFECTS)
    .find(filter)
    .toArray();
  return effects.map(({ at: time }) => time.getTime());
}

/** Throws if there are no responses, or if a response has a status that is not in `allowed`. */
export function assertStatuses(
  responses: readonly WriteResponse[],
  allowed: readonly number[],
): void {
  const byStatus = Map.groupBy(responses, ({ status }) => status);
  const unexpectedGroups = [...byStatus].filter(([status]) => !allowed.includes(status));
  if (responses.length === 0) throw new Error("No request was answered at all.");
  if (unexpectedGroups.length > 0)
    throw new Error(
      `Answers other than ${allowed.join(", ")}: ${unexpectedGroups.map(([status, group]) => `${group.length} x ${status}`)}`,
    );
}

/** Throws if a 503 response has no Retry-After header. */
export function assertRetryAfterOn503(responses: readonly WriteResponse[]): void {
  const missingCount = responses.filter(
    ({ status, retryAfter }) => status === 503 && retryAfter === null,
  ).length;
  if (missingCount > 0)
    throw new Error(`${missingCount} answers 503 without Retry-After`);
}

/** Formats the number of responses for each status, such as `12 x 201, 3 x 503`. */
export const formatStatusCounts = (
  responses: readonly Pick<WriteResponse, "status">[],
): string =>
  [...Map.groupBy(responses, ({ status }) => status)]
    .sort(([a], [b]) => a - b)
    .map(([status, group]) => `${group.length} x ${status === 0 ? "no answer" : status}`)
    .join(", ");

/** Counts the unpublished outbox rows. */
export async function countUnpublishedRows(lab: Lab): Promise<number> {
  const counts = await Promise.all(
    lab.contracts.map(({ service }) => countUnpublished(lab.database(service))),
  );
  return counts.reduce((sum, count) => sum + count, 0);
}

/**
 * Waits until each service's outbox has had no unpublished rows once. The outboxes are watched separately, because on a
 * slow machine with simulated users they are never all empty at the same moment.
 */
export async function waitUntilPublished(lab: Lab, deadlineMs: number): Promise<void> {
  await Promise.all(
    lab.contracts.map(({ service }) =>
      waitFor(async () => (await countUnpublished(lab.database(service))) === 0, {
        deadlineMs,
        message: `everything of ${service} published`,
      }),
    ),
  );
}

/**
 * Returns the milliseconds from `endedAt` until a write is accepted and the outboxes are nearly empty. A load of REST
 * writes must be running.
 */
export async function measureRecovery(lab: Lab, endedAt: number): Promise<number> {
  const hasAcceptedWrite = (): boolean =>
    lab.rest.responses.some(({ at: time, status }) => time > endedAt && status === 201);
  await waitFor(hasAcceptedWrite, { deadlineMs: 60_000, message: "a write" });
  // A few unpublished rows are tolerated, because under load some are always in flight. Only the fault's backlog
  // matters.
  await waitFor(async () => (await countUnpublishedRows(lab)) < 25, {
    deadlineMs: 60_000,
    message: "a small outbox",
    everyMs: 100,
  });
  return performance.now() - endedAt;
}

/** Returns the error codes of all consumers' dead letters. */
export async function readDeadLetterCodes(lab: Lab): Promise<string[]> {
  const deadLetters = await Promise.all(
    lab.contracts.map(({ service }) =>
      lab.database(service).collection("dead_letters").find().toArray(),
    ),
  );
  return deadLetters.flat().map(({ code }) => String(code));
}

/** Throws if there are any dead letters. */
export async function assertNoDeadLetters(lab: Lab): Promise<void> {
  const codes = await readDeadLetterCodes(lab);
  if (codes.length > 0)
    throw new Error(`${codes.length} dead letters: ${[...new Set(codes)].join(", ")}`);
}
