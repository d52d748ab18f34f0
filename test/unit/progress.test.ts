/** When work that does not move becomes a problem. Times are leases of 5 s. */
import { describe, expect, it } from "@jest/globals";
import { describeHeld } from "../../mixins/consumer/report.ts";
import { findOutages } from "../../mixins/progress/outages.ts";
import { findQueueSymptoms } from "../../mixins/progress/queues.ts";
import { findReplicaSymptoms } from "../../mixins/progress/replicas.ts";
import { Backlogs, Watch } from "../../mixins/progress/watch.ts";

const IDLE = { holdsForMs: 0, results: 0, isWithinLimits: false, isPaused: false };

/** Looks at a queue every 10 s for five minutes. @returns each change: `"{seconds} {codes}"` */
function observe(stateAt, watch = new Watch()) {
  const backlogs = new Backlogs();
  const changes = [];
  let [last, message] = ["", ""];
  for (let seconds = 0; seconds <= 300; seconds += 10) {
    const { messages = 0, consumers = 1, nodes = [{}] } = stateAt(seconds);
    const reports = nodes.map((one, at) => ({
      node: `node-${at}`,
      workers: [{ consumer: "shop", ...IDLE, ...one }],
    }));
    const isGrowing = backlogs.isGrowing("shop.q", messages, seconds / 5);
    const queue = { name: "shop.q", service: "shop", messages, consumers, isGrowing };
    const problems = watch.update(findQueueSymptoms(queue, reports, 5_000), seconds / 5);
    const codes = problems.map(({ code }) => code).join();
    if (codes !== last) changes.push(`${seconds} ${codes || "ended"}`);
    last = codes;
    message = problems[0]?.message ?? message;
  }
  return { changes, message };
}

const working = (seconds) => [{ holdsForMs: 1, results: seconds }];

describe("a queue", () => {
  it.each([
    ["is empty, and has no consumer", () => ({ consumers: 0, nodes: [] })],
    [
      "has no consumer during a restart",
      (s) => ({ messages: 5, consumers: +(s > 30), nodes: working(s) }),
    ],
    ["drains slowly", (s) => ({ messages: 9_000 - s, nodes: working(s) })],
    [
      "gets a burst while it drains",
      (s) => ({ messages: (s < 100 ? 500 : 9_000) - s, nodes: working(s) }),
    ],
    [
      "waits for a slow handler, or a retry",
      () => ({ messages: 5, nodes: [{ holdsForMs: 1, isWithinLimits: true }] }),
    ],
    [
      "is ordered, and has a node that stands by",
      (s) => ({ messages: 5, nodes: [{}, ...working(s)] }),
    ],
    ["is consumed by a release that does not report", () => ({ messages: 5, nodes: [] })],
    [
      "has postponed events for a short time",
      () => ({ nodes: [{ postponed: { code: "AWAY", forMs: 30_000 } }] }),
    ],
  ])("that %s has no problem", (_, stateAt) => {
    expect(observe(stateAt).changes).toEqual([]);
  });

  it.each([
    ["no node runs shop", []],
    ["its database takes no writes", [{ isPaused: true }]],
    ["shop runs, but is not subscribed", [{}]],
  ])("has no consumer, because %s", (cause, nodes) => {
    expect(observe((s) => ({ messages: s + 1, consumers: 0, nodes }))).toEqual({
      changes: ["40 no_consumer"],
      message: `shop.q holds 301 events and has no consumer, because ${cause}`,
    });
  });

  it("is stalled once a handler's time is up, even if another node works", () => {
    const { changes, message } = observe((s) => ({
      nodes: [
        ...working(s),
        { holdsForMs: 1, isWithinLimits: s < 70, results: s < 200 ? 0 : s },
      ],
    }));
    expect(changes).toEqual(["70 consumer_stalled", "200 ended"]);
    expect(message).toMatch(/shop on node-1 holds events/);
  });

  it("is stalled if its nodes get nothing", () => {
    expect(observe(() => ({ messages: 5 })).changes).toEqual(["40 consumer_stalled"]);
  });

  it("grows, also unevenly, until it gets shorter", () => {
    const sizeAt = (s) => (s <= 200 ? 100 + s - (s % 20) * 2 : 500 - s);
    expect(observe((s) => ({ messages: sizeAt(s), nodes: working(s) })).changes).toEqual([
      "100 queue_growing",
      "230 ended",
    ]);
  });

  it("keeps its problem when another relay takes over", () => {
    const watch = new Watch([{ code: "no_consumer", subject: "shop.q" }]);
    const { changes } = observe((s) => ({ messages: +(s !== 100), consumers: 0 }), watch);
    expect(changes).toEqual(["0 no_consumer", "100 ended", "150 no_consumer"]);
  });
});

it("a consumer is within its limits for the time of a handler, and while an event waits on purpose", () => {
  const work = { since: 0, delivery: { message: { fields: {} } } };
  const running = [{ chunk: [work] }];
  const at = (now, buffer = []) => describeHeld(buffer, running, now).isWithinLimits;
  expect([at(1_000), at(60_000), at(62_000)]).toEqual([true, true, false]);
  expect(at(62_000, [work])).toBe(false);
  expect(at(62_000, [{ ...work, dueAt: 600_000 }])).toBe(true);
});

describe("replicas", () => {
  const find = (brokers, members, online = members) =>
    findReplicaSymptoms(
      {
        brokers: brokers.length,
        queues: [
          { name: "shop.q", members: [...members], online: [...online] },
          { name: "foreign.q", members: ["a"], online: [] },
        ],
      },
      ["shop.q"],
    ).map(({ message, remedy }) => `${message}; ${remedy}`);

  it("are enough with three of five", () => {
    expect(find("abcde", "abc")).toEqual([]);
  });

  it("are too few after brokers have joined, been replaced, or stopped", () => {
    expect(find("abc", "a")).toEqual([
      expect.stringMatching(/only 1.*; for each broker/),
    ]);
    expect(find("ab", "ab")).toEqual([expect.stringMatching(/only 2.*run 3 brokers/)]);
    expect(find("ab", "abc", "ab")).toEqual([expect.stringMatching(/start the broker/)]);
  });
});

it("an outage is named by its first cause", () => {
  const find = (mongodb, rabbitmq, relay, services = {}) =>
    findOutages({
      mongodb: { state: mongodb },
      rabbitmq: { state: rabbitmq },
      relay,
      services,
    }).map(({ code }) => code);
  const services = { tickets: { state: "down" }, search: { state: "up" } };
  expect(find("up", "up", { state: "up" }, services)).toEqual(["no_service"]);
  expect(find("up", "down", { state: "up" }, services)).toEqual(["rabbitmq_unavailable"]);
  expect(find("stalled", "up", { state: "down" })).toEqual(["writes_unconfirmed"]);
  expect(find("up", "blocked", { state: "stalled" })).toEqual(["rabbitmq_blocked"]);
  expect(find("up", "unused", { state: "down" })).toEqual(["no_relay"]);
  expect(find("up", "up", { state: "up", refusedKeys: ["a.b"] })).toEqual([
    "events_refused",
  ]);
});
