/** Measurements for scenarios: gaps, percentiles, memory, statuses. */
import { setTimeout as delay } from "node:timers/promises";
import { rssOf } from "../../world/figures.ts";
import { countUnpublished } from "../../world/outbox.ts";
import { waitFor } from "../../world/waits.ts";
import { EFFECTS, type EffectDoc } from "../probe/documents.ts";
import type { FaultNode } from "./fault-node.ts";
import type { Lab } from "./lab.ts";
import type { RestAnswer } from "./rest-writes.ts";

/** Live memory in MB: the minimum of three samples a second apart, which ignores short-lived allocations. */
export async function heldMemory(node: FaultNode): Promise<number> {
  const looks = [await node.liveMemory()];
  while (looks.length < 3) {
    await delay(1_000);
    looks.push(await node.liveMemory());
  }
  return Math.min(...looks);
}

/** A new process's memory always grows while it warms up under load, and for longer on a slow machine. */
const GROWING_UP = { windowMs: 15_000, windows: 4, settledMb: 2 };

/** Waits until memory stabilizes under load. @returns the baseline for measuring growth, in MB */
export async function settledMemory(node: FaultNode): Promise<number> {
  let held = Number.NEGATIVE_INFINITY;
  for (let window = 0; window < GROWING_UP.windows; window++) {
    await delay(GROWING_UP.windowMs);
    const before = held;
    held = await heldMemory(node);
    if (held - before <= GROWING_UP.settledMb) break;
  }
  return held;
}

/** The longest gap in milliseconds between consecutive timestamps from `from` to `to`. Pure. */
export function longestGap(moments: readonly number[], from: number, to: number): number {
  const inside = moments.filter((at) => at >= from && at <= to).sort((a, b) => a - b);
  return [...inside, to].reduce(
    ({ longest, last }, at) => ({ longest: Math.max(longest, at - last), last: at }),
    {
      longest: 0,
      last: from,
    },
  ).longest;
}

/** Highest memory of a process from now until `end` is called, MB. */
export function watchMemory(pid: () => number): { end: () => number } {
  let highest = 0;
  const look = (): void => {
    const now = rssOf(pid());
    if (now > highest) highest = now;
  };
  look();
  const timer = setInterval(look, 200);
  return {
    end: () => {
      clearInterval(timer);
      return highest;
    },
  };
}

/** The timestamps of a consumer's effects, by its process's clock. `pid` limits them to one process. */
export async function effectTimes(
  lab: Lab,
  consumer: string,
  pid?: number,
): Promise<number[]> {
  const filter = pid === undefined ? {} : { pid };
  const found = await lab
    .database(consumer)
    .collection<EffectDoc>(EFFECTS)
    .find(filter)
    .toArray();
  return found.map(({ at }) => at.getTime());
}

/** Throws unless every answer has one of these statuses. */
export function onlyStatuses(
  answers: readonly RestAnswer[],
  allowed: readonly number[],
): void {
  const counts = Map.groupBy(answers, ({ status }) => status);
  const wrong = [...counts].filter(([status]) => !allowed.includes(status));
  if (answers.length === 0) throw new Error("No request was answered at all.");
  if (wrong.length > 0)
    throw new Error(
      `Answers other than ${allowed.join(", ")}: ${wrong.map(([status, all]) => `${all.length} x ${status}`)}`,
    );
}

/** Throws when an answer 503 has no Retry-After. */
export function retryAfterOn503(answers: readonly RestAnswer[]): void {
  const bare = answers.filter(
    ({ status, retryAfter }) => status === 503 && retryAfter === null,
  ).length;
  if (bare > 0) throw new Error(`${bare} answers 503 without Retry-After`);
}

/** `12 x 201, 3 x 503`. */
export const statusText = (answers: readonly Pick<RestAnswer, "status">[]): string =>
  [...Map.groupBy(answers, ({ status }) => status)]
    .sort(([a], [b]) => a - b)
    .map(([status, all]) => `${all.length} x ${status === 0 ? "no answer" : status}`)
    .join(", ");

/** Counts the unpublished outbox rows. */
export async function unpublished(lab: Lab): Promise<number> {
  const counts = await Promise.all(
    lab.contracts.map(({ service }) => countUnpublished(lab.database(service))),
  );
  return counts.reduce((sum, count) => sum + count, 0);
}

/** Waits for the rows written so far. Beside the product, a slow machine never has all outboxes empty at one moment. */
export async function allPublished(lab: Lab, deadlineMs: number): Promise<void> {
  await Promise.all(
    lab.contracts.map(({ service }) =>
      waitFor(async () => (await countUnpublished(lab.database(service))) === 0, {
        deadlineMs,
        message: `everything of ${service} published`,
      }),
    ),
  );
}

/** Milliseconds from `endedAt` until a write is accepted and the outbox is nearly drained. Requires load. */
export async function healedAfter(lab: Lab, endedAt: number): Promise<number> {
  const isTaken = (): boolean =>
    lab.rest.answers.some(({ at, status }) => at > endedAt && status === 201);
  await waitFor(isTaken, { deadlineMs: 60_000, message: "a write" });
  // Under load some rows are always in flight; only the fault's backlog matters.
  await waitFor(async () => (await unpublished(lab)) < 25, {
    deadlineMs: 60_000,
    message: "a small outbox",
    everyMs: 100,
  });
  return performance.now() - endedAt;
}

/** The error codes of all consumers' dead letters. */
export async function deadLetterCodes(lab: Lab): Promise<string[]> {
  const found = await Promise.all(
    lab.contracts.map(({ service }) =>
      lab.database(service).collection("dead_letters").find().toArray(),
    ),
  );
  return found.flat().map(({ code }) => String(code));
}

/** Throws if there are any dead letters. */
export async function noDeadLetters(lab: Lab): Promise<void> {
  const codes = await deadLetterCodes(lab);
  if (codes.length > 0)
    throw new Error(`${codes.length} dead letters: ${[...new Set(codes)].join(", ")}`);
}
