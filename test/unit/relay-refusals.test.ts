/** Tests how the relay retries outbox rows that a full queue has rejected. */
import { describe, expect, it } from "@jest/globals";
import type { OutboxRow } from "../../mixins/outbox/row.ts";
import { computeWaitMs, RefusalBackoff } from "../../mixins/relay/refusal-backoff.ts";
import { sweep } from "../../mixins/relay/sweep.ts";
import { CommitHorizon, SweepRange } from "../../mixins/relay/sweep-range.ts";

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

describe("refused rows", () => {
  it("wait twice as long after each refusal, five minutes at most", () => {
    expect([1, 2, 3, 1_000].map((count) => computeWaitMs(refusedRow(count), 0))).toEqual([
      1_000, 2_000, 4_000, 300_000,
    ]);
  });

  it("do not wait for an attempt that another clock has dated in the future", () => {
    expect(computeWaitMs(refusedRow(9), -3_600_000)).toBe(0);
  });

  it("are not sent before the first one is due", () => {
    expect(runSweep(0, 400)).toEqual({ copies: 0, left: [{ routingKey, waitMs: 600 }] });
  });

  it("cost one copy while the queue is full", () => {
    expect(runSweep(0, 1_000)).toEqual({
      copies: 1,
      left: [{ routingKey, waitMs: 2_000 }],
    });
  });

  it.each([1, 5, 300])(
    "cost few needless copies if the queue has room for %i",
    (capacity) => {
      const { copies, left } = runSweep(capacity, 1_000);
      expect(copies - capacity).toBeLessThanOrEqual(Math.min(capacity, 64));
      expect(left).toHaveLength(1);
    },
  );

  it("are all sent once the queue has room", () => {
    expect(runSweep(1_000, 1_000)).toEqual({ copies: 1_000, left: [] });
  });
});

describe("the sweep for refused rows", () => {
  it("is not brought forward by more rows of the same routing key", () => {
    const refusals = new RefusalBackoff();
    refusals.onSweepEnd([{ routingKey, waitMs: 8_000 }], 0);
    refusals.add(routingKey, 10);
    expect([refusals.isDue(7_999), refusals.isDue(8_000)]).toEqual([false, true]);
  });

  it("runs again for a row that was marked behind it, and then no more", () => {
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
