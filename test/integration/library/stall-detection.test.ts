/**
 * Tests that the health check reports stalled work, and nothing else. The relay's lease of 500 ms shortens all its time
 * thresholds to a tenth.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "@jest/globals";
import { consumerMixin, jobsMixin, outboxMixin } from "#backbone";
import { checkHealth } from "#backbone/operations";
import { withFailCommand } from "#harness/fail-point";
import { testServers } from "#harness/servers";
import { waitFor } from "#harness/waits";
import { deferPerTest } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "./ground.ts";

const defer = deferPerTest();
const SHORT_LEASE = { relayOptions: { leaseMs: 500 } };
const consumer = (name, handler: unknown = () => {}) => ({
  name,
  mixins: [consumerMixin()],
  consumes: { "order.placed": handler },
});
const worker = (name, kind, pools = undefined) => ({
  name,
  mixins: [
    jobsMixin({ kinds: [{ kind: "print", run: async () => {}, ...kind }], pools }),
  ],
});
const toNames = ({ problems }) =>
  problems.map(({ code, subject }) => `${code} ${subject}`).sort();

it("every node's health check reports stalled processing with its cause until it ends, but does not report slow work", async () => {
  const ground = await libraryGround(defer);
  const slow = Promise.withResolvers();
  defer(() => slow.resolve());
  const fail = () => Promise.reject(new Error("no"));
  const shop = await ground.start(
    [
      { name: "orders", mixins: [outboxMixin()] },
      consumer("slow", { handle: () => slow.promise, batch: false }),
      consumer("ordered", { handle: fail, retryDelaysSeconds: [600] }),
      consumer("calling", () => shop.call("stock.count")),
      worker("long", { run: () => slow.promise, concurrency: 1 }),
      worker("retrying", { run: fail, retryAfter: () => 600_000 }),
      worker("failing", { run: fail, retryAfter: () => 600_000 }),
      worker("hanging", { run: () => slow.promise, concurrency: 1 }),
      worker("late", {
        run: () => slow.promise,
        concurrency: 1,
        timeoutMs: 3_000,
        retryAfter: () => 0,
      }),
      // Neither `recovered` nor `mixed` may be reported as stalled. Each runs a long job: the first after an outage,
      // the second while another job has an earlier timeout on record.
      worker("recovered", {
        run: ({ awaySince }, { call }) =>
          awaySince ? slow.promise : call("stock.count"),
        concurrency: 1,
      }),
      worker("mixed", { run: ({ data }) => data.isLong && slow.promise, concurrency: 1 }),
      worker("overrun", { run: () => sleep(1_500), concurrency: 1 }),
      worker("sound", { run: () => sleep(1_000), concurrency: 1 }),
      worker("throttled", { perSecond: 0.7 }),
      worker("refused", { run: fail, retryAfter: () => 600_000 }),
      worker("clogged", { run: () => sleep(1_500).then(fail), concurrency: 1 }),
      worker("asked", {
        perSecond: 1,
        run: (_, { throttle }) => throttle(600_000).then(fail),
        retryAfter: () => ({ inMs: 0, free: true }),
      }),
      worker("waiting", { run: (_, { call }) => call("stock.count") }),
      // `metered` hits the outage again and again. `rare` has hit it once, and then waits for its rate limit.
      worker("metered", { perSecond: 10, run: (_, { call }) => call("stock.count") }),
      worker("rare", { perSecond: 1 / 600, run: (_, { call }) => call("stock.count") }),
    ],
    {
      ...SHORT_LEASE,
      ordered: ["ordered"],
      prefetch: 1,
      managementUrl: testServers().managementUrl,
    },
    { metrics: true },
  );
  const otherNodeOptions = { ...SHORT_LEASE, ordered: ["ordered"], relay: false };
  const repeating = ["dead", "removed"].map((name) =>
    worker(name, { repeat: { cron: "0 0 * * *" } }),
  );
  const clock = () => new Date("2020-01-01T12:00Z");
  await (
    await ground.start([consumer("stopped"), ...repeating], {
      ...otherNodeOptions,
      clock,
    })
  ).stop();
  await ground.start([worker("removed", { kind: "other" })], otherNodeOptions);
  const writer = await ground.start([{ name: "printing", mixins: [outboxMixin()] }], {
    ...SHORT_LEASE,
    amqpUrl: false,
  });
  const runTwice = async (broker, service, work) => {
    for (const key of ["a", "b"])
      await broker
        .getLocalService(service)
        .transaction(null, async (tx) => work(tx, key));
  };
  const print = (lane) => (tx, key) =>
    tx.schedule({ kind: "print", key, data: {}, lane });
  await runTwice(shop, "orders", (tx) => tx.publish("order.placed", {}));
  await runTwice(shop, "orders", (tx) =>
    tx.publish("order.noted", {}, { optional: true }),
  );
  await runTwice(shop, "long", (tx) => tx.publish("order.plcaed", {}));
  for (const service of ["long", "retrying", "late", "waiting", "recovered", "asked"])
    await runTwice(shop, service, print(undefined));
  for (const service of ["metered", "rare"])
    await runTwice(shop, service, print(undefined));
  await runTwice(writer, "printing", print(undefined));
  await runTwice(shop, "failing", print(undefined));
  await ground.client
    .db(ground.options.database("failing"))
    .collection("jobs")
    .updateMany({}, { $set: { failures: 50 } });
  const mixed = shop.getLocalService("mixed");
  const timedOut = { kind: "print", key: "x", dueAt: Date.now() + 3_600_000 };
  await mixed.transaction(null, (tx) => tx.schedule(timedOut));
  await ground.client
    .db(ground.options.database("mixed"))
    .collection("jobs")
    .updateOne({}, { $set: { lastError: { code: "JOB_TIMEOUT", at: new Date() } } });
  for (const isLong of [false, true, true])
    await mixed.transaction(null, (tx) =>
      tx.schedule({ kind: "print", data: { isLong } }),
    );

  const stalls = [
    "events_postponed calling.q",
    "events_unroutable long",
    "jobs_failing failing",
    "jobs_growing clogged",
    "jobs_growing overrun",
    "jobs_growing refused",
    "jobs_stalled late",
    "jobs_stalled metered",
    "jobs_stalled waiting",
    "jobs_waiting asked",
    "jobs_waiting clogged",
    "jobs_waiting hanging",
    "jobs_waiting long",
    "jobs_waiting mixed",
    "jobs_waiting rare",
    "jobs_waiting recovered",
    "jobs_waiting throttled",
    "jobs_unclaimed printing",
    "no_consumer stopped.q",
    "schedule_overdue dead/print",
  ];
  const schedule = (service, length = 1) =>
    shop.getLocalService(service).transaction(null, async (tx) => {
      for (let index = 0; index < length; index++) tx.schedule({ kind: "print" });
    });
  const startedAt = performance.now();
  let arrived = 0;
  /** Schedules jobs at an average of two a second, however seldom the test calls it. */
  const scheduleArrivals = async () => {
    const newJobCount = Math.ceil((performance.now() - startedAt) / 500) - arrived;
    arrived += newJobCount;
    for (const service of ["hanging", "overrun", "throttled", "refused", "clogged"])
      await schedule(service, newJobCount);
    // Keeps two jobs of `sound` waiting behind the running one at all times.
    if ((await ground.all("sound", "jobs")).length < 3) await schedule("sound");
  };
  const health = await waitFor(
    async () => {
      await scheduleArrivals();
      const found = await checkHealth(writer);
      return stalls.every((stall) => toNames(found).includes(stall)) && found;
    },
    { message: "the stalls", deadlineMs: 90_000, everyMs: 500 },
  );
  expect([health.status, ...toNames(health)]).toEqual(["degraded", ...stalls.toSorted()]);
  const messages = health.problems.map(({ message }) =>
    message.replace(
      /^(A job of the kind print waits|\d+ jobs of the kind print wait)/,
      "…",
    ),
  );
  expect(messages.sort()).toEqual([
    expect.stringMatching(/^A job of the kind print has failed 5\d times$/),
    "Events of calling keep waiting for something that is unavailable (SERVICE_NOT_FOUND)",
    "Events of the type order.plcaed wait in the outbox, because no queue is bound for them",
    "Jobs of the kind print are due and nobody takes them, because no node runs that kind",
    "The schedule print of dead was due at 2020-01-02T00:00:00.000Z, and no node runs it",
    // The count varies, because a relay that loses its short lease sends some events twice.
    expect.stringMatching(
      /^stopped.q holds \d events and has no consumer, because no node runs stopped$/,
    ),
    ...Array(2).fill(
      "…, and none ends, because something that they need is unavailable (UNAVAILABLE)",
    ),
    "…, and none ends, because they pass their time limit",
    ...Array(5).fill("…, and none has ended for a while"),
    "…, because the other side has asked for a break (throttle)",
    ...Array(2).fill("…, because their runs fail while new ones arrive"),
    ...Array(2).fill("…, because they arrive faster than their rate limit allows"),
    "…, because they arrive faster than they end",
  ]);
  // One of the two events of `slow` is being handled by the node, and still counts as waiting.
  const { queues, waitingInOutboxes } = await shop.call("relay.flow");
  expect(queues.find(({ service }) => service === "slow").waiting).toBeGreaterThanOrEqual(
    2,
  );
  expect(waitingInOutboxes).toBe(2);
  const readGauge = async () => {
    await shop.backbone.metrics.sampleNow();
    const labels = { kind: "stall", code: "no_consumer", subject: "stopped.q" };
    return shop.metrics.getMetric("backbone_health_problems").get(labels)?.value;
  };
  await waitFor(async () => (await readGauge()) === 1, { message: "the metric" });

  await ground.start([consumer("stopped"), worker("printing", {})], otherNodeOptions);
  await shop.call("relay.retire", { service: "dead", kind: "print" });
  let remainingProblems = [];
  await waitFor(
    async () => {
      await scheduleArrivals();
      remainingProblems = toNames(await checkHealth(writer));
      return remainingProblems.join() === stalls.slice(0, -3).join();
    },
    {
      message: () =>
        `the end of three stalls, and of no other: ${remainingProblems.join(", ")}`,
    },
  );
  expect(await readGauge()).toBe(0);
});

it("other nodes' health checks report a node that can't write to MongoDB, until it can write again", async () => {
  const ground = await libraryGround(defer);
  const cluster = { transporter: "Fake", namespace: ground.options.database("bus") };
  const relay = await ground.start([], SHORT_LEASE, cluster);
  const node = await ground.start([], { ...SHORT_LEASE, relay: false }, cluster);
  const waitForProblems = (names) =>
    waitFor(async () => toNames(await checkHealth(relay)).join() === names, {
      message: names,
    });
  const failing = { failCommands: ["update"], appName: node.nodeID, errorCode: 64 };
  await withFailCommand(ground.client, "alwaysOn", failing, () =>
    waitForProblems(`node_cut_off ${node.nodeID}`),
  );
  await waitForProblems("");
});

it.each([
  ["refuses writes", "", { errorCode: 64 }],
  [
    "keeps writes waiting, so that they take all connections",
    "&maxPoolSize=1&heartbeatFrequencyMS=500",
    { blockConnection: true, blockTimeMS: 8_000 },
  ],
])(
  "the health status is `unavailable` with the cause `writes_unconfirmed` while MongoDB %s",
  async (_, options, fault) => {
    const ground = await libraryGround(defer);
    const node = await ground.start([], {
      ...SHORT_LEASE,
      amqpUrl: false,
      mongoUrl: ground.options.mongoUrl + options,
    });
    const waitForProblems = (name) =>
      waitFor(
        async () => {
          const health = await checkHealth(node);
          return toNames(health).join() === name && health.status;
        },
        { message: name },
      );
    const failing = { failCommands: ["update"], appName: node.nodeID, ...fault };
    await withFailCommand(ground.client, "alwaysOn", failing, async () => {
      expect(await waitForProblems("writes_unconfirmed mongodb")).toBe("unavailable");
    });
    expect(await waitForProblems("no_relay relay")).toBe("degraded");
  },
);
