/** The consumer's pure decisions under random input. */

import { describe, expect, it } from "@jest/globals";
import fc from "fast-check";
import type { EventHandler, Handlers } from "#backbone";
import { backOff } from "#backbone/basics";
import { matches } from "#backbone/support";
import { findHandler } from "../../mixins/consumer/handler.ts";
import {
  type BatchPlan,
  type Candidate,
  computeLingerMs,
  IGNORED_LINGER_MS,
  SUSPECT_AFTER_DELIVERIES,
  takeNextBatch,
} from "../../mixins/consumer/next-batch.ts";
import {
  MAX_ATTEMPTS,
  mayWait,
  nextOutageDelay,
  nextStep,
} from "../../mixins/consumer/retry-policy.ts";
import { groupByHandleAll } from "../../mixins/consumer/run-handlers.ts";
import type { WorkItem } from "../../mixins/consumer/work-item.ts";

describe("the consumer", () => {
  const handleAll = async () => {};
  const limits = {
    maxBatchSize: 5,
    maxSharedBatches: 2,
    minParallelBatchSize: 3,
    maxSingles: 4,
  };
  const isSuspect = ({ state }: Candidate) =>
    state.deliveryCount >= SUSPECT_AFTER_DELIVERIES;
  const aggregatesOf = ({ items: chunk }: BatchPlan) =>
    chunk.flatMap(({ event }) => event.meta.aggregateId ?? []);
  const takesAll = ({ items: chunk }: BatchPlan) =>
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

  /** Starts every plan that may begin, passing it to `look`, and ends a random one when none may. */
  function drain(
    all: readonly Candidate[],
    picks: Iterator<number>,
    look: (plan: BatchPlan, beside: BatchPlan[]) => void,
  ) {
    const buffer = [...all];
    const order: Candidate[] = [];
    let running: BatchPlan[] = [];
    while (buffer.length + running.length > 0) {
      const plan = takeNextBatch(buffer, running, limits);
      if (plan) {
        look(plan, running);
        order.push(...plan.items);
        running.push(plan);
      } else {
        expect(running).not.toEqual([]);
        const ended = running[picks.next().value % running.length];
        running = running.filter((one) => one !== ended);
      }
    }
    return order;
  }
  const always = (look: (plan: BatchPlan, beside: BatchPlan[]) => void) =>
    fc.assert(
      fc.property(
        fc.array(candidate, { maxLength: 60 }),
        fc.infiniteStream(fc.nat()),
        (all, picks) => {
          const order = drain(all, picks, look);
          expect(new Set(order)).toEqual(new Set(all));
          expect(order).toHaveLength(all.length);
          for (const aggregate of ["a", "b", "c", "d"]) {
            const its = (some: readonly Candidate[]) =>
              some.filter(
                (one) => !isSuspect(one) && one.event.meta.aggregateId === aggregate,
              );
            expect(its(order)).toEqual(its(all));
          }
        },
      ),
      { numRuns: 500 },
    );

  it("takes each message once, those of one aggregate in their order, singles for themselves, suspects last", () => {
    always(({ items: chunk, kind }) => {
      expect(chunk.length).toBeGreaterThan(0);
      expect(chunk.length).toBeLessThanOrEqual(
        kind === "shared" ? limits.maxBatchSize : 1,
      );
      for (const one of chunk) {
        expect(kind === "suspect").toBe(isSuspect(one));
        if (kind !== "suspect")
          expect(kind === "single").toBe(one.handler?.batch === false);
      }
    });
  });

  it("never has two transactions of one aggregate, a suspect beside anything, or more than the limits", () => {
    always((plan, beside) => {
      expect(
        beside.flatMap(aggregatesOf).filter((one) => aggregatesOf(plan).includes(one)),
      ).toEqual([]);
      const together = [...beside, plan];
      if (together.some(({ kind }) => kind === "suspect")) expect(beside).toEqual([]);
      for (const limit of ["maxSharedBatches", "maxSingles"] as const) {
        const ofKind = together.filter(
          (one) => one.kind === (limit === "maxSharedBatches" ? "shared" : "single"),
        );
        expect(ofKind.length).toBeLessThanOrEqual(limits[limit]);
      }
    });
  });

  it("shares nothing beside a handler that takes all in one go", () => {
    always((plan, beside) => {
      const shared = [...beside, plan].filter(({ kind }) => kind === "shared");
      if (shared.some(takesAll)) expect(shared).toHaveLength(1);
    });
  });

  it("lets nothing of an ordered aggregate overtake a message that waits or is suspect, and runs all others", () => {
    const mayWait = fc
      .tuple(candidate, fc.nat(5))
      .map(([one, n]) => (n === 0 ? { ...one, dueAt: 2 } : one));
    fc.assert(
      fc.property(fc.array(mayWait, { maxLength: 40 }), (all) => {
        const buffer = [...all];
        const next = () => takeNextBatch(buffer, [], limits, { isOrdered: true, now: 1 });
        const taken: Candidate[] = [];
        for (let plan = next(); plan; plan = next()) taken.push(...plan.items);
        for (const id of [undefined, "a", "b", "c", "d"]) {
          const isIts = ({ event }: Candidate) => event.meta.aggregateId === id;
          const waits = all.findIndex((one) => isIts(one) && one.dueAt);
          const before = waits === -1 ? all : all.slice(0, waits);
          const places = (some: Candidate[]) =>
            some.filter(isIts).map((one) => all.indexOf(one));
          expect(places(taken)).toEqual(places(before));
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
  ])("runs quick events while those with %j take all places for slow ones", (sign) => {
    const quick = { state: { deliveryCount: 0 }, handler: {}, event: { meta: {} } };
    const slow = { ...quick, ...sign };
    const running = Array(limits.maxSingles).fill({ items: [slow], kind: "single" });
    expect(takeNextBatch([slow, quick], running, limits)?.items).toEqual([quick]);
  });

  it("begins a second shared transaction while the first one runs if enough is there", () => {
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
    const taken = { taken: true };
    expect(takeNextBatch([...tooFew], [], limits, taken)).toBeUndefined();
    expect(takeNextBatch([...first.items], [], limits, taken)?.items).toHaveLength(5);
    const single = { ...(tooFew[0] as Candidate), handler: { batch: false } };
    expect(takeNextBatch([single], [], limits, taken)?.kind).toBe("single");
    const watched = { ...single, handler: { interactive: true } };
    expect(takeNextBatch([watched], [first], limits)?.items).toEqual([watched]);
    expect(takeNextBatch([watched], [first, second], limits)).toBeUndefined();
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

  it("only adjacent events with the same handleAll share a call, in their order", () => {
    fc.assert(
      fc.property(fc.array(kind, { maxLength: 30 }), (names) => {
        const works = names.map((name) => ({
          name,
          handler: kinds[name] as { handleAll?: typeof handleAll } | undefined,
        }));
        const groups = groupByHandleAll(works);
        expect(groups.flat()).toEqual(works);
        for (const [index, group] of groups.entries()) {
          const [{ name }] = group;
          expect(new Set(group.map((one) => one.name))).toEqual(new Set([name]));
          if (name === "alone" || name === "none") expect(group).toHaveLength(1);
          else expect(groups[index + 1]?.[0].name).not.toBe(name);
        }
      }),
    );
  });

  it("events linger until the first deadline, an event that does not linger, or a full batch", () => {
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

  it("ignored events wait longest, and hold up no others", () => {
    const ignored = { handler: undefined, receivedAt: 0 };
    expect(computeLingerMs([ignored], 64, 60)).toBe(IGNORED_LINGER_MS - 60);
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

  it("match as the same pattern written as a regular expression", () => {
    fc.assert(
      fc.property(pattern, key, (words, parts) => {
        // Each word with its dot behind it; "#" is any number of those.
        const source = words.map((one) =>
          one === "#" ? "(?:\\w+\\.)*" : one === "*" ? "\\w+\\." : `${one}\\.`,
        );
        const wanted = new RegExp(`^${source.join("")}$`).test(`${parts.join(".")}.`);
        expect([words, parts, matches(words.join("."), parts.join("."))]).toEqual([
          words,
          parts,
          wanted,
        ]);
      }),
      { numRuns: 5_000 },
    );
  });

  it("the handler by name goes before every pattern, and a longer literal before a shorter one", () => {
    const handler = (): EventHandler => ({ batch: true, handle: async () => {} });
    const all: Handlers = {
      "#": handler(),
      "ticket.*": handler(),
      "ticket.created": handler(),
      "*.created": handler(),
    };
    const chosen = (eventType: string) => {
      const found = findHandler(all, eventType);
      return Object.keys(all).find((pattern) => all[pattern] === found);
    };
    expect(chosen("ticket.created")).toBe("ticket.created");
    expect(chosen("ticket.closed")).toBe("ticket.*");
    expect(chosen("post.created")).toBe("*.created");
    expect(chosen("a.b.c")).toBe("#");
    expect(findHandler({ "ticket.*": handler() }, "post.created")).toBeUndefined();
  });
});

describe("a retry", () => {
  it("comes at once, then after 1, 2, 4 and 8 s; after that the event is a dead letter", () => {
    const steps = Array.from({ length: MAX_ATTEMPTS + 2 }, (_, index) =>
      nextStep(index + 1),
    );
    const delays = [1, 2, 4, 8].map((seconds) => ({ kind: "delay", seconds }));
    const end = { kind: "dead-letter" };
    expect(steps).toEqual([{ kind: "again" }, ...delays, end, end, end]);
  });

  it("waits for a service in the short retry queues, longer each time", () => {
    expect([0, 1, 2, 4, 8, 3_600].map((s) => nextOutageDelay(s * 1000))).toEqual([
      1, 1, 2, 4, 8, 8,
    ]);
    expect([[], [3_600], [5, 60]].map((delays) => nextOutageDelay(9e6, delays))).toEqual([
      10, 10, 5,
    ]);
  });

  it("ends the wait of an ordered service before RabbitMQ's delivery limit does", () => {
    const state = { waitedMs: 0, deliveryCount: 16 };
    expect([mayWait(state, false), mayWait(state, true)]).toEqual([true, false]);
  });

  it("the pause while something is away grows to 10 s and no further", () => {
    fc.assert(
      fc.property(fc.nat(), (tries) => {
        expect(backOff(tries)).toBeLessThanOrEqual(10_000);
        expect(backOff(tries + 1)).toBeGreaterThanOrEqual(backOff(tries));
      }),
    );
    expect(backOff(0)).toBe(250);
  });
});
