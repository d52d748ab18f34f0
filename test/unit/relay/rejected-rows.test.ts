/** Tests how the relay retries outbox rows that a full queue has rejected. */
import { describe, expect, it } from "@jest/globals";
import type { OutboxRow } from "../../../mixins/outbox/row.ts";
import { computeWaitMs, RefusalBackoff } from "../../../mixins/relay/refusal-backoff.ts";
import { sweep } from "../../../mixins/relay/sweep.ts";
import { CommitHorizon, SweepRange } from "../../../mixins/relay/sweep-range.ts";

const routingKey = "thing.made";
const refusedRow = (count: number) =>
  ({ refused: { routingKey, count, lastTriedAt: new Date(0) } }) as OutboxRow;

/**
 * Runs a sweep over 1,000 rejected rows whose queue accepts `capacity` messages. Returns the number of messages sent,
 * and the routing keys that are still rejected.
 */
function runSweep(capacity: number, now: number) {
  const steps = sweep({
    databases: ["a"],
    range: new SweepRange(new CommitHorizon(), () => 0, true),
    isKnown: () => false,
    shouldContinue: () => true,
  });
  let [remainingRows, copies] = [1_000, 0];
  const send = () => ({
    sent: true,
    outcome: ++copies > capacity ? { kind: "refused", routingKey } : { kind: "routed" },
  });
  const stepHandlers: Record<string, (step) => unknown> = {
    time: () => 0n,
    ids: ({ filter }) => (filter.refused ? [] : ["refused"]),
    position: () => ({ verified: 0n, read: 0n }),
    scan: () => ({ ids: [], upTo: 0n }),
    types: () => [],
    "refused keys": () => [routingKey],
    now: () => now,
    next: () => (remainingRows-- > 0 ? refusedRow(1) : undefined),
    publish: () => ({ sent: send().sent }),
    probe: send,
  };
  let next = steps.next();
  while (!next.done) next = steps.next(stepHandlers[next.value.do]?.(next.value));
  return { copies, left: next.value.refusedKeys };
}

describe("outbox rows rejected by a full queue", () => {
  it("the retry delay doubles after each rejection, up to five minutes", () => {
    expect([1, 2, 3, 1_000].map((count) => computeWaitMs(refusedRow(count), 0))).toEqual([
      1_000, 2_000, 4_000, 300_000,
    ]);
  });

  it("does not wait if clock skew has dated the last attempt in the future", () => {
    expect(computeWaitMs(refusedRow(9), -3_600_000)).toBe(0);
  });

  it("sends nothing before the first row's retry is due", () => {
    expect(runSweep(0, 400)).toEqual({ copies: 0, left: [{ routingKey, waitMs: 600 }] });
  });

  it("sends only one probe message while the queue is full", () => {
    expect(runSweep(0, 1_000)).toEqual({
      copies: 1,
      left: [{ routingKey, waitMs: 2_000 }],
    });
  });

  it.each([1, 5, 300])(
    "sends only a few more messages than fit when the queue has room for %i",
    (capacity) => {
      const { copies, left } = runSweep(capacity, 1_000);
      expect(copies - capacity).toBeLessThanOrEqual(Math.min(capacity, 64));
      expect(left).toHaveLength(1);
    },
  );

  it("sends all rows once the queue has room", () => {
    expect(runSweep(1_000, 1_000)).toEqual({ copies: 1_000, left: [] });
  });
});

describe("scheduling the retry of rejected rows", () => {
  it("further rejections for the same routing key don't make the retry happen earlier", () => {
    const refusals = new RefusalBackoff();
    refusals.onSweepEnd([{ routingKey, waitMs: 8_000 }], 0);
    refusals.add(routingKey, 10);
    expect([refusals.isDue(7_999), refusals.isDue(8_000)]).toEqual([false, true]);
  });

  it("a row rejected during a sweep (a search for unpublished rows) triggers one more sweep", () => {
    const refusals = new RefusalBackoff();
    refusals.onSweepStart();
    refusals.add(routingKey, 0);
    refusals.onSweepEnd([], 0);
    expect(refusals.isDue(1_000)).toBe(true);
    refusals.onSweepStart();
    refusals.onSweepEnd([], 1_000);
    expect(refusals.routingKeys).toEqual([]);
  });
});
