/** Property tests for the consumer's batch scheduling, topic matching and retry delays. */

import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import type { EventHandler, Handlers } from "#backbone";
import { backOff } from "#backbone/basics";
import { matches } from "#backbone/support";
import {
  type BatchPlan,
  type Candidate,
  computeLingerMs,
  NO_HANDLER_LINGER_MS,
  SUSPECT_AFTER_DELIVERIES,
  takeNextBatch,
} from "../../../mixins/consumer/batching/next-batch.ts";
import { findHandler } from "../../../mixins/consumer/handler.ts";
import {
  MAX_ATTEMPTS,
  mayWaitForOutage,
  nextOutageDelay,
  nextStep,
} from "../../../mixins/consumer/retry-policy.ts";
import { groupByHandleAll } from "../../../mixins/consumer/run-handlers.ts";
import type { WorkItem } from "../../../mixins/consumer/work-item.ts";

describe("batch scheduling", () => {
  const handleAll = async () => {};
  const limits = {
    maxBatchSize: 5,
    maxSharedBatches: 2,
    minParallelBatchSize: 3,
    maxSingles: 4,
  };
  const isSuspect = ({ state }: Candidate) =>
    state.deliveryCount >= SUSPECT_AFTER_DELIVERIES;
  const getAggregateIds = ({ items: chunk }: BatchPlan) =>
    chunk.flatMap(({ event }) => event.meta.aggregateId ?? []);
  const usesHandleAll = ({ items: chunk }: BatchPlan) =>
    chunk.some(({ handler }) => handler?.handleAll);
  const candidate = fc
    .record({
      suspect: fc.boolean(),
      handler: fc.constantFrom(
        { batch: false },
        { batch: true },
        { batch: true, handleAll },
        undefined,
      ),
      aggregateId: fc.constantFrom(undefined, "a", "b", "c", "d"),
    })
    .map(
      ({ suspect, handler, aggregateId }): Candidate => ({
        state: { deliveryCount: suspect ? SUSPECT_AFTER_DELIVERIES : 0 },
        handler,
        event: { meta: aggregateId ? { aggregateId } : {} },
      }),
    );

  /**
   * Runs all candidates through `takeNextBatch`, calling `check` for each batch that starts. When no batch can start, a
   * random running batch ends. Returns the candidates in the order in which they started.
   */
  function drain(
    candidates: readonly Candidate[],
    picks: Iterator<number>,
    check: (plan: BatchPlan, runningPlans: BatchPlan[]) => void,
  ) {
    const buffer = [...candidates];
    const order: Candidate[] = [];
    let running: BatchPlan[] = [];
    while (buffer.length + running.length > 0) {
      const plan = takeNextBatch(buffer, running, limits);
      if (plan) {
        check(plan, running);
        order.push(...plan.items);
        running.push(plan);
      } else {
        expect(running).not.toEqual([]);
        const ended = running[picks.next().value % running.length];
        running = running.filter((runningPlan) => runningPlan !== ended);
      }
    }
    return order;
  }
  const forEveryPlan = (check: (plan: BatchPlan, runningPlans: BatchPlan[]) => void) =>
    fc.assert(
      fc.property(
        fc.array(candidate, { maxLength: 60 }),
        fc.iterator(fc.nat(), { minLength: Number.POSITIVE_INFINITY }),
        (candidates, picks) => {
          const order = drain(candidates, picks, check);
          expect(new Set(order)).toEqual(new Set(candidates));
          expect(order).toHaveLength(candidates.length);
          for (const aggregate of ["a", "b", "c", "d"]) {
            const filterAggregate = (items: readonly Candidate[]) =>
              items.filter(
                (item) => !isSuspect(item) && item.event.meta.aggregateId === aggregate,
              );
            expect(filterAggregate(order)).toEqual(filterAggregate(candidates));
          }
        },
      ),
      { numRuns: 500 },
    );

  it("schedules each message once, in order per aggregate, and never batches one that is unbatchable or suspected of failing", async () => {
    await forEveryPlan(({ items: chunk, kind }) => {
      expect(chunk.length).toBeGreaterThan(0);
      expect(chunk.length).toBeLessThanOrEqual(
        kind === "shared" ? limits.maxBatchSize : 1,
      );
      for (const item of chunk) {
        expect(kind === "suspect").toBe(isSuspect(item));
        if (kind !== "suspect")
          expect(kind === "single").toBe(item.handler?.batch === false);
      }
    });
  });

  it("never handles one aggregate in two concurrent transactions, and respects the batch and concurrency limits", async () => {
    await forEveryPlan((plan, runningPlans) => {
      expect(
        runningPlans
          .flatMap(getAggregateIds)
          .filter((id) => getAggregateIds(plan).includes(id)),
      ).toEqual([]);
      const together = [...runningPlans, plan];
      if (together.some(({ kind }) => kind === "suspect"))
        expect(runningPlans).toEqual([]);
      for (const limit of ["maxSharedBatches", "maxSingles"] as const) {
        const ofKind = together.filter(
          (batch) => batch.kind === (limit === "maxSharedBatches" ? "shared" : "single"),
        );
        expect(ofKind.length).toBeLessThanOrEqual(limits[limit]);
      }
    });
  });

  it("a batch that uses a handleAll handler never runs concurrently with another multi-event batch", async () => {
    await forEveryPlan((plan, runningPlans) => {
      const shared = [...runningPlans, plan].filter(({ kind }) => kind === "shared");
      if (shared.some(usesHandleAll)) expect(shared).toHaveLength(1);
    });
  });

  it("in an ordered service, a message never overtakes an earlier one of its aggregate, and other aggregates are not blocked", async () => {
    const mayWait = fc
      .tuple(candidate, fc.nat(5))
      .map(([item, n]) => (n === 0 ? { ...item, dueAt: 2 } : item));
    await fc.assert(
      fc.property(fc.array(mayWait, { maxLength: 40 }), (candidates) => {
        const buffer = [...candidates];
        const next = () => takeNextBatch(buffer, [], limits, { isOrdered: true, now: 1 });
        const taken: Candidate[] = [];
        for (let plan = next(); plan; plan = next()) taken.push(...plan.items);
        for (const id of [undefined, "a", "b", "c", "d"]) {
          const isOfAggregate = ({ event }: Candidate) => event.meta.aggregateId === id;
          const firstWaitingIndex = candidates.findIndex(
            (item) => isOfAggregate(item) && item.dueAt,
          );
          const before =
            firstWaitingIndex === -1
              ? candidates
              : candidates.slice(0, firstWaitingIndex);
          const positions = (items: Candidate[]) =>
            items.filter(isOfAggregate).map((item) => candidates.indexOf(item));
          expect(positions(taken)).toEqual(positions(before));
        }
      }),
    );
  });

  it.each([
    { handler: { batch: false } },
    { splitReason: "timed out" },
    { splitReason: "unavailable" },
    { state: { deliveryCount: 0, waitedMs: 1_000 } },
    { state: { deliveryCount: 0, errorCode: "HANDLER_TIMEOUT" } },
  ])(
    "fast events still run while events with %j occupy all slots for slow events",
    (slowMarker) => {
      const quick = { state: { deliveryCount: 0 }, handler: {}, event: { meta: {} } };
      const slow = { ...quick, ...slowMarker };
      const running = Array(limits.maxSingles).fill({ items: [slow], kind: "single" });
      expect(takeNextBatch([slow, quick], running, limits)?.items).toEqual([quick]);
    },
  );

  it("starts a second concurrent batch only if enough events are waiting", () => {
    const buffer: Candidate[] = Array.from({ length: 8 }, (_, n) => ({
      state: { deliveryCount: 0 },
      handler: { batch: true },
      event: { meta: { aggregateId: String(n) } },
    }));
    const first = takeNextBatch(buffer, [], limits) as BatchPlan;
    expect(first.items).toHaveLength(5);
    const second = takeNextBatch([...buffer], [first], limits) as BatchPlan;
    expect(second.items).toHaveLength(3);
    expect(takeNextBatch([...first.items], [first, second], limits)).toBeUndefined();
    const tooFew = buffer.slice(1);
    expect(takeNextBatch(tooFew, [first], limits)).toBeUndefined();
    expect(takeNextBatch([...tooFew], [], limits)?.items).toHaveLength(2);
    // The same minimum applies while other services hold the node's slots.
    const busySlots = { taken: true };
    expect(takeNextBatch([...tooFew], [], limits, busySlots)).toBeUndefined();
    expect(takeNextBatch([...first.items], [], limits, busySlots)?.items).toHaveLength(5);
    const single = { ...(tooFew[0] as Candidate), handler: { batch: false } };
    expect(takeNextBatch([single], [], limits, busySlots)?.kind).toBe("single");
    const interactive = { ...single, handler: { interactive: true } };
    expect(takeNextBatch([interactive], [first], limits)?.items).toEqual([interactive]);
    expect(takeNextBatch([interactive], [first, second], limits)).toBeUndefined();
  });
});

describe("batching", () => {
  const handleAll = async () => {};
  const kinds = {
    a: { handleAll },
    b: { handleAll: async () => {} },
    alone: {},
    none: undefined,
  };
  const kind = fc.constantFrom(...(Object.keys(kinds) as (keyof typeof kinds)[]));

  it("groups adjacent events that have the same handleAll handler, keeping their order", async () => {
    await fc.assert(
      fc.property(fc.array(kind, { maxLength: 30 }), (names) => {
        const workItems = names.map((name) => ({
          name,
          handler: kinds[name] as { handleAll?: typeof handleAll } | undefined,
        }));
        const groups = groupByHandleAll(workItems);
        expect(groups.flat()).toEqual(workItems);
        for (const [index, group] of groups.entries()) {
          const [{ name }] = group;
          expect(new Set(group.map((item) => item.name))).toEqual(new Set([name]));
          if (name === "alone" || name === "none") expect(group).toHaveLength(1);
          else expect(groups[index + 1]?.[0].name).not.toBe(name);
        }
      }),
    );
  });

  it("waits for more events until the earliest lingerMs expires, an event without lingerMs arrives, or the batch is full", () => {
    const work = (lingerMs: number | undefined, receivedAt: number) =>
      ({ handler: lingerMs === undefined ? {} : { lingerMs }, receivedAt }) as Pick<
        WorkItem,
        "handler" | "receivedAt"
      >;
    expect(computeLingerMs([work(100, 0), work(100, 50)], 64, 60)).toBe(40);
    expect(computeLingerMs([work(100, 0), work(30, 50)], 64, 60)).toBe(20);
    expect(computeLingerMs([work(100, 0)], 64, 101)).toBe(0);
    expect(computeLingerMs([work(100, 0), work(undefined, 50)], 64, 60)).toBe(0);
    expect(computeLingerMs([work(100, 0), work(100, 0)], 2, 0)).toBe(0);
  });

  it("events without a handler may wait longest for a batch to fill, but don't delay other events", () => {
    const ignored = { handler: undefined, receivedAt: 0 };
    expect(computeLingerMs([ignored], 64, 60)).toBe(NO_HANDLER_LINGER_MS - 60);
    expect(computeLingerMs([ignored, { handler: {}, receivedAt: 50 }], 64, 60)).toBe(0);
  });
});

describe("topic patterns", () => {
  const word = fc.constantFrom("ticket", "post", "created", "closed", "a");
  const key = fc.array(word, { minLength: 1, maxLength: 5 });
  const pattern = fc.array(fc.oneof(word, fc.constantFrom("*", "#")), {
    minLength: 1,
    maxLength: 5,
  });

  it("a pattern matches the same routing keys as the equivalent regular expression", async () => {
    await fc.assert(
      fc.property(pattern, key, (words, parts) => {
        // Every word is matched with its trailing dot, so "#" becomes any number of "word." groups.
        const source = words.map((token) =>
          token === "#" ? "(?:\\w+\\.)*" : token === "*" ? "\\w+\\." : `${token}\\.`,
        );
        const expected = new RegExp(`^${source.join("")}$`).test(`${parts.join(".")}.`);
        expect([words, parts, matches(words.join("."), parts.join("."))]).toEqual([
          words,
          parts,
          expected,
        ]);
      }),
      { numRuns: 5_000 },
    );
  });

  it("an exact event type wins over patterns, and a more specific pattern over a less specific one", () => {
    const handler = (): EventHandler => ({ batch: true, handle: async () => {} });
    const handlers: Handlers = {
      "#": handler(),
      "ticket.*": handler(),
      "ticket.created": handler(),
      "*.created": handler(),
    };
    const findPattern = (eventType: string) => {
      const found = findHandler(handlers, eventType);
      return Object.keys(handlers).find((pattern) => handlers[pattern] === found);
    };
    expect(findPattern("ticket.created")).toBe("ticket.created");
    expect(findPattern("ticket.closed")).toBe("ticket.*");
    expect(findPattern("post.created")).toBe("*.created");
    expect(findPattern("a.b.c")).toBe("#");
    expect(findHandler({ "ticket.*": handler() }, "post.created")).toBeUndefined();
  });
});

describe("retry delays", () => {
  it("retries immediately, then after 1, 2, 4 and 8 s, and then dead-letters the event", () => {
    const steps = Array.from({ length: MAX_ATTEMPTS + 2 }, (_, index) =>
      nextStep(index + 1),
    );
    const delays = [1, 2, 4, 8].map((seconds) => ({ kind: "delay", seconds }));
    const end = { kind: "dead-letter" };
    expect(steps).toEqual([{ kind: "again" }, ...delays, end, end, end]);
  });

  it("during an outage, the delay grows with the time waited, using only the short retry queues", () => {
    expect([0, 1, 2, 4, 8, 3_600].map((s) => nextOutageDelay(s * 1000))).toEqual([
      1, 1, 2, 4, 8, 8,
    ]);
    expect([[], [3_600], [5, 60]].map((delays) => nextOutageDelay(9e6, delays))).toEqual([
      10, 10, 5,
    ]);
  });

  it("an ordered service stops waiting out an outage before RabbitMQ's delivery limit is reached", () => {
    const state = { waitedMs: 0, deliveryCount: 16 };
    expect([mayWaitForOutage(state, false), mayWaitForOutage(state, true)]).toEqual([
      true,
      false,
    ]);
  });

  it("the backoff during an outage grows from 250 ms to at most 10 s", async () => {
    await fc.assert(
      fc.property(fc.nat(), (tries) => {
        expect(backOff(tries)).toBeLessThanOrEqual(10_000);
        expect(backOff(tries + 1)).toBeGreaterThanOrEqual(backOff(tries));
      }),
    );
    expect(backOff(0)).toBe(250);
  });
});
