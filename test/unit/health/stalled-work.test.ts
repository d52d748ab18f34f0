/** Tests when the health monitor reports stalled work as a problem. The monitor measures time in leases of 5 s. */
import { EventEmitter } from "node:events";
import { describe, expect, it } from "@jest/globals";
import { buildHeartbeatReport } from "../../../mixins/consumer/heartbeat-report.ts";
import { MongoMembers } from "../../../mixins/health/mongo-members.ts";
import { findNodeSymptoms } from "../../../mixins/health/nodes.ts";
import { listProblems } from "../../../mixins/health/outages.ts";
import { findQueueSymptoms, QUEUE_CODES } from "../../../mixins/health/queues.ts";
import { findRelaySymptoms } from "../../../mixins/health/relay.ts";
import { findReplicaSymptoms } from "../../../mixins/health/replicas.ts";
import { BacklogTrends, SymptomTracker } from "../../../mixins/health/symptom-tracker.ts";

const IDLE = { holdsForMs: 0, results: 0, isWithinLimits: false, isPaused: false };

/**
 * Checks a queue every 10 s for five minutes. Returns each change of its problems as `"{seconds} {codes}"`, and the
 * last problem's message.
 */
function observe(stateAt, tracker = new SymptomTracker()) {
  const backlogs = new BacklogTrends();
  const changes = [];
  let [last, message] = ["", ""];
  for (let seconds = 0; seconds <= 300; seconds += 10) {
    const { messages = 0, consumers = 1, nodes = [{}], fails } = stateAt(seconds);
    const reports = nodes.map((report, index) => ({
      node: `node-${index}`,
      workers: [{ consumer: "shop", ...IDLE, ...report }],
    }));
    const isGrowing = backlogs.measure("shop.q", messages, seconds / 5) === "growing";
    const queue = { name: "shop.q", service: "shop", messages, consumers, isGrowing };
    const findings = fails
      ? [{ uncheckedCodes: QUEUE_CODES }]
      : findQueueSymptoms(queue, reports, 5_000);
    const problems = tracker.update(findings, seconds / 5);
    const codes = problems.map(({ code }) => code).join();
    if (codes !== last) changes.push(`${seconds} ${codes || "ended"}`);
    last = codes;
    message = problems[0]?.message ?? message;
  }
  return { changes, message };
}

const workingNodes = (seconds) => [{ holdsForMs: 1, results: seconds }];

describe("queue health", () => {
  it.each([
    ["is empty, and has no consumer", () => ({ consumers: 0, nodes: [] })],
    [
      "is empty, and its node has just ended",
      (s) => ({ consumers: 0, nodes: s <= 40 ? [{}] : [] }),
    ],
    [
      "has no consumer during a restart",
      (s) => ({ messages: 5, consumers: +(s > 30), nodes: workingNodes(s) }),
    ],
    ["drains slowly", (s) => ({ messages: 9_000 - s, nodes: workingNodes(s) })],
    [
      "gets a burst while it drains",
      (s) => ({ messages: (s < 100 ? 500 : 9_000) - s, nodes: workingNodes(s) }),
    ],
    [
      "waits for a slow handler, or a retry",
      () => ({ messages: 5, nodes: [{ holdsForMs: 1, isWithinLimits: true }] }),
    ],
    [
      "is ordered, and has a node that stands by",
      (s) => ({ messages: 5, nodes: [{}, ...workingNodes(s)] }),
    ],
    ["is consumed by a release that does not report", () => ({ messages: 5, nodes: [] })],
    [
      "has postponed events for a short time",
      () => ({ nodes: [{ postponed: { code: "AWAY", forMs: 30_000 } }] }),
    ],
  ])("reports no problem for a queue that %s", (_, stateAt) => {
    expect(observe(stateAt).changes).toEqual([]);
  });

  it.each([
    ["no node runs shop", []],
    ["its database takes no writes", [{ isPaused: true }]],
    ["shop is not subscribed, or the queue has no leader", [{}]],
  ])("reports no_consumer with the cause: %s", (cause, nodes) => {
    expect(observe((s) => ({ messages: s + 1, consumers: 0, nodes }))).toEqual({
      changes: ["40 no_consumer"],
      message: `shop.q holds 301 events and has no consumer, because ${cause}`,
    });
  });

  it("reports a stalled consumer once its handler exceeds the time limit, even if another node works", () => {
    const { changes, message } = observe((s) => ({
      nodes: [
        ...workingNodes(s),
        { holdsForMs: 1, isWithinLimits: s < 70, results: s < 200 ? 0 : s },
      ],
    }));
    expect(changes).toEqual(["70 consumer_stalled", "200 ended"]);
    expect(message).toMatch(/shop on node-1 holds events/);
  });

  it("reports a stalled consumer if messages wait but no node receives any", () => {
    expect(observe(() => ({ messages: 5 })).changes).toEqual(["40 consumer_stalled"]);
  });

  it("reports a growing queue, even if it grows unevenly, until it shrinks", () => {
    const sizeAt = (s) => (s <= 200 ? 100 + s - (s % 20) * 2 : 500 - s);
    expect(
      observe((s) => ({ messages: sizeAt(s), nodes: workingNodes(s) })).changes,
    ).toEqual(["100 queue_growing", "230 ended"]);
  });

  it("an already reported problem stays reported when another relay takes over the monitoring", () => {
    const tracker = new SymptomTracker([{ code: "no_consumer", subject: "shop.q" }]);
    const { changes } = observe(
      (s) => ({ messages: +(s !== 100), consumers: +(s === 100), fails: s === 0 }),
      tracker,
    );
    expect(changes).toEqual(["0 no_consumer", "100 ended", "150 no_consumer"]);
  });

  it.each([
    ["a look fails", (s) => ({ fails: s % 30 === 0 })],
    ["it has no leader, and so seems empty", (s) => (s > 60 ? { messages: 0 } : {})],
  ])("keeps reporting no_consumer while %s", (_, changeAt) => {
    const stateAt = (s) => ({ messages: 1, consumers: 0, nodes: [], ...changeAt(s) });
    expect(observe(stateAt).changes).toEqual([
      expect.stringMatching(/^[45]0 no_consumer/),
    ]);
  });

  it("reports no_consumer for a seemingly empty queue without consumers while its service runs", () => {
    expect(observe(() => ({ consumers: 0 })).changes).toEqual(["80 no_consumer"]);
  });
});

it("the relay counts as stalled once RabbitMQ has not responded for 15 s, until RabbitMQ responds again", () => {
  const tracker = new SymptomTracker();
  const isStalled = (isEmpty, outcomeCount, now) =>
    tracker.update(
      findRelaySymptoms({ backlog: { isEmpty, outcomeCount } }, "steady", 5_000),
      now,
    ).length > 0;
  expect([0, 2, 3].map((now) => isStalled(false, 7, now))).toEqual([false, false, true]);
  expect(isStalled(undefined, 0, 4)).toBe(true);
  expect(isStalled(false, 8, 5)).toBe(false);
  expect(isStalled(true, 8, 50)).toBe(false);
});

it("reports a node that writes no heartbeat to MongoDB or can't reach RabbitMQ", () => {
  const reports = [
    { node: "a", isRunning: true, lacksRabbitmq: false },
    { node: "b", isRunning: false, lacksRabbitmq: false },
    { node: "c", isRunning: true, lacksRabbitmq: true },
  ];
  expect(findNodeSymptoms(reports).map(({ message }) => message)).toEqual([
    "The node b runs, but does not reach MongoDB",
    "The node c runs, but does not reach RabbitMQ",
  ]);
});

it("a consumer does not count as stalled before the handler timeout, or while an event waits for a retry", () => {
  const work = { receivedAt: 0, delivery: { message: { fields: {} } } };
  const running = [{ items: [work] }];
  const isWithinLimitsAt = (now, buffer = []) =>
    buildHeartbeatReport(buffer, running, now).isWithinLimits;
  expect([
    isWithinLimitsAt(1_000),
    isWithinLimitsAt(60_000),
    isWithinLimitsAt(62_000),
  ]).toEqual([true, true, false]);
  expect(isWithinLimitsAt(62_000, [work])).toBe(false);
  expect(isWithinLimitsAt(62_000, [{ ...work, dueAt: 600_000 }])).toBe(true);
});

describe("queue replicas", () => {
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

  it("three replicas on five brokers cause no warning", () => {
    expect(find("abcde", "abc")).toEqual([]);
  });

  it("warns of too few replicas after brokers have joined, been replaced or stopped", () => {
    expect(find("abc", "a")).toEqual([
      expect.stringMatching(/only 1.*; for each broker/),
    ]);
    expect(find("ab", "ab")).toEqual([expect.stringMatching(/only 2.*run 3 brokers/)]);
    expect(find("ab", "abc", "ab")).toEqual([expect.stringMatching(/start the broker/)]);
  });
});

describe("MongoDB replica set members", () => {
  const primary = { isWritablePrimary: true, hosts: ["a:1", "B:1"], passives: ["c:1"] };
  /**
   * Emits the heartbeats and returns the start of each warning. A heartbeat is `[address, reply]`, without a reply if
   * it failed.
   */
  function find(...heartbeats) {
    const client = new EventEmitter();
    const members = new MongoMembers(client);
    members.start();
    for (const [connectionId, reply] of heartbeats)
      client.emit(`serverHeartbeat${reply ? "Succeeded" : "Failed"}`, {
        connectionId,
        reply,
      });
    return members.findSymptoms().map(({ message = "unknown" }) => message.slice(0, 7));
  }

  it("warns while a member is down or recovering", () => {
    expect(find(["a:1", primary], ["b:1"])).toEqual(["1 of 3 "]);
    expect(find(["c:1", { secondary: false }], ["a:1", primary])).toEqual(["1 of 3 "]);
    expect(find(["b:1"])).toEqual(["unknown"]);
  });

  it.each([
    ["has returned", ["a:1", primary], ["b:1"], ["b:1", { secondary: true }]],
    ["was removed", ["a:1", primary], ["d:1"]],
    ["is not polled, as with directConnection", ["a:1", primary]],
    ["is the only one", ["a:1", { ismaster: true, hosts: ["a:1"] }], ["a:1"]],
    ["is a mongos", ["a:1", { isWritablePrimary: true }], ["b:1"]],
  ])("does not warn if a member %s", (_, ...heartbeats) =>
    expect(find(...heartbeats)).toEqual([]),
  );
});

it("reports an outage's root cause instead of its consequences", () => {
  const find = (mongodb, rabbitmq, relay, services = {}, found = []) =>
    listProblems(
      {
        mongodb: { state: mongodb },
        rabbitmq: { state: rabbitmq },
        relay,
        services,
      },
      found,
    ).map(({ code }) => code);
  const services = { tickets: { state: "down" }, search: { state: "up" } };
  expect(find("up", "up", { state: "up" }, services)).toEqual(["no_service"]);
  expect(find("up", "down", { state: "up" }, services)).toEqual(["rabbitmq_unavailable"]);
  expect(find("stalled", "up", { state: "down" })).toEqual(["writes_unconfirmed"]);
  const found = [{ code: "relay_stalled" }, { code: "no_consumer" }];
  expect(find("up", "blocked", { state: "stalled" }, {}, found)).toEqual([
    "rabbitmq_blocked",
    "no_consumer",
  ]);
  expect(find("up", "unused", { state: "down" })).toEqual(["no_relay"]);
  expect(find("up", "up", { state: "up", refusedKeys: ["a.b"] })).toEqual([
    "events_refused",
  ]);
});
