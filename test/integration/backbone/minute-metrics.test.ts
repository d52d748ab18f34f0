/**
 * Tests the per-minute metrics that the console charts. Nodes add up their own counters, and store shared gauges once.
 */
import { afterAll, beforeEach, describe, expect, it } from "@jest/globals";
import { MongoClient } from "mongodb";
import { createUniquePrefix, testServers } from "#harness/servers";
import { API_REQUESTS, buildMetricOptions } from "#shared/metrics/app-metrics";
import {
  ensureMinuteIndexes,
  MinuteRecorder,
  minuteMetrics,
} from "#shared/metrics/minute-recorder";
import { PrometheusMetrics } from "#shared/metrics/prometheus";
import { viewMinute } from "../../../services/ops/minutes.ts";

const toDate = (time: string): Date => new Date(`2026-03-01T12:${time}.000Z`);

describe("per-minute metrics of a cluster", () => {
  const client = new MongoClient(testServers().mongoUrl);
  const db = client.db(createUniquePrefix());
  const time = { now: toDate("00:05") };
  const createNode = (name: string) => {
    const metrics = new PrometheusMetrics(name, buildMetricOptions([]));
    return {
      metrics,
      keeper: new MinuteRecorder(metrics, db, () => time.now, API_REQUESTS),
    };
  };
  const recordRequest = (
    metrics: PrometheusMetrics,
    seconds: number,
    { route = "/api/v1/tickets", status = "200" } = {},
  ) =>
    metrics.observe("http.request.seconds", seconds, {
      method: "GET",
      route,
      status,
    });
  const loadMinutes = async () =>
    (await minuteMetrics(db).find().sort({ _id: 1 }).toArray()).map(viewMinute);

  beforeEach(async () => {
    time.now = toDate("00:05");
    await minuteMetrics(db).deleteMany({});
  });
  afterAll(async () => {
    await db.dropDatabase();
    await client.close();
  });

  it("sums the counters of all nodes, and stores cluster-wide gauges only once", async () => {
    const [firstNode, secondNode] = [createNode("one"), createNode("two")];
    for (const { metrics } of [firstNode, secondNode]) {
      metrics.set("queue.messages", 7, { queue: "search.q" });
      metrics.set("queue.messages", 99, { queue: "search.dlq" });
      const handled = { consumer: "search", result: "handled" };
      metrics.increment("consumer.messages.total", handled, 50);
      metrics.increment("consumer.messages.total", { ...handled, result: "retried" }, 2);
      recordRequest(metrics, 0.02);
    }
    firstNode.metrics.set("relay.published", 100, {});
    firstNode.metrics.set("relay.waiting.seconds", 3, {});
    secondNode.metrics.increment("consumer.messages.total", {
      consumer: "ai",
      result: "dead_lettered",
    });
    await Promise.all([firstNode.keeper.flush(), secondNode.keeper.flush()]);
    time.now = toDate("00:10");
    await Promise.all([firstNode.keeper.flush(), secondNode.keeper.flush()]);
    expect(await loadMinutes()).toEqual([
      {
        at: toDate("00:00").toISOString(),
        seconds: 10,
        eventsPerSecond: 10,
        relayLagSeconds: 3,
        queued: 7,
        retries: 4,
        deadLetters: 1,
        requestsPerSecond: 0.2,
        failures: 0,
        p99Seconds: expect.closeTo(0.025, 3),
      },
    ]);
  });

  it("attributes counts to the right minute, even after a relay restart resets its counter", async () => {
    const { metrics, keeper } = createNode("one");
    metrics.set("relay.published", 100, {});
    await keeper.flush();
    time.now = toDate("01:00");
    metrics.set("relay.published", 160, {});
    await keeper.flush();
    time.now = toDate("01:05");
    metrics.set("relay.published", 5, {});
    await keeper.flush();
    expect(
      (await loadMinutes()).map(
        ({ seconds, eventsPerSecond }) => seconds * eventsPerSecond,
      ),
    ).toEqual([160, 5]);
  });

  it("request figures include API requests, but not those of operators or the console", async () => {
    const { metrics, keeper } = createNode("one");
    for (let n = 0; n < 99; n++) recordRequest(metrics, 0.004);
    recordRequest(metrics, 0.4, { status: "503" });
    recordRequest(metrics, 9, { route: "/api/v1/ops/queues", status: "500" });
    recordRequest(metrics, 9, { route: "/console" });
    await keeper.flush();
    const [minute] = await loadMinutes();
    expect([minute?.requestsPerSecond, minute?.failures]).toEqual([20, 1]);
    expect(minute?.p99Seconds).toBeCloseTo(0.005, 3);
  });

  it("the TTL index follows a change of the retention setting", async () => {
    await ensureMinuteIndexes(db, 7);
    await ensureMinuteIndexes(db, 2);
    const [index] = (await minuteMetrics(db).indexes()).filter(
      ({ key }) => "until" in key,
    );
    expect(index?.expireAfterSeconds).toBe(2 * 24 * 3600);
  });
});
