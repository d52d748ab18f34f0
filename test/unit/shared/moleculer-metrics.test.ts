/** Tests the metrics that a node serves under the names of Moleculer's Prometheus reporter. */
import { expect, it, jest } from "@jest/globals";
import { ServiceBroker } from "moleculer";
import { buildMetricOptions } from "#shared/metrics/app-metrics";
import {
  MOLECULER_METRICS,
  renderMoleculerMetrics,
  startRateTimer,
} from "#shared/metrics/moleculer-metrics";
import { PrometheusMetrics } from "#shared/metrics/prometheus";
import { setUp } from "../../support/fixtures/set-up.ts";

const page = await setUp(async (defer) => {
  const [near, far] = ["near", "far"].map((nodeID) => {
    const broker = new ServiceBroker({
      nodeID,
      namespace: "lab",
      logger: false,
      transporter: "Fake",
      registry: { stopDelay: 0 },
      skipProcessEventRegistration: true,
      metrics: nodeID === "near" && MOLECULER_METRICS,
    });
    defer(() => broker.stop());
    return broker;
  });
  far.createService({ name: "store", actions: { read: () => 1 } });
  near.createService({
    name: "shop",
    actions: {
      buy: { params: { size: "number" }, handler: (ctx) => ctx.call("store.read") },
      hang: () => new Promise(() => {}),
    },
  });
  await Promise.all([near.start(), far.start()]);
  await near.waitForServices("store", 10_000, 10);
  for (const size of [1, 2, "wrong"])
    await near.call("shop.buy", { size }).catch(() => {});
  await near.call("shop.hang", {}, { timeout: 1 }).catch(() => {});
  const metrics = new PrometheusMetrics("near", buildMetricOptions([]));
  metrics.observe("consumer.lag.seconds", 0.25, { consumer: "search" });
  return renderMoleculerMetrics(near, metrics);
});

const findLines = (name: string): string[] =>
  page.split("\n").filter((line) => line.startsWith(`${name}{`));

it.each([
  'moleculer_request_total{service="shop",action="shop.buy",type="local",caller="null"} 3',
  'moleculer_request_time_count{service="store",action="store.read",type="remote",caller="shop"} 2',
  'moleculer_request_timeout_total{service="shop",action="shop.hang"} 1',
  'moleculer_request_levels{level="2"} 2',
  'residents_consumer_lag_time_sum{consumer="search"} 250',
])("the page has %s, with the labels namespace and node", (sample) => {
  expect(page.split("\n")).toContain(
    sample.replace("{", '{namespace="lab",node="near",'),
  );
});

it("no call waits for another node once all have been answered", () => {
  expect(findLines("moleculer_transit_requests_active")).toEqual([
    expect.stringMatching(/ 0$/),
  ]);
});

it("the buckets of a histogram are converted from seconds to milliseconds", () => {
  const buckets = findLines("residents_consumer_lag_time_bucket").map((line) =>
    line.replace(/.*le="([^"]+)".* /, "$1:"),
  );
  expect(buckets.join(" ")).toBe(
    "1:0 2.5:0 5:0 10:0 25:0 50:0 100:0 250:1 500:1 1000:1 2500:1 5000:1 10000:1 60000:1 +Inf:1",
  );
});

it("the page has no text about the machine or the process, except these", () => {
  const names = page.match(/^(os|process)_\w+(?=\{.*value=)/gm) ?? [];
  expect(names.filter((name) => name !== "os_cpu_info_model").sort()).toEqual([
    "os_arch",
    "os_platform",
    "os_release",
    "os_type",
    "process_pid",
    "process_ppid",
    "process_versions_node",
  ]);
});

it("the rates of all series share one timer", () => {
  jest.useFakeTimers();
  const broker = new ServiceBroker({ logger: false, metrics: MOLECULER_METRICS });
  const count = (event: string) =>
    broker.metrics.increment("moleculer.event.emit.total", { event });
  startRateTimer(broker);
  jest.advanceTimersByTime(1_000);
  const timers = jest.getTimerCount();
  const series = ["a", "b", "c"].map(count);
  jest.advanceTimersByTime(9_000);
  expect(jest.getTimerCount()).toBe(timers);
  // One event in nine seconds, of which Moleculer counts half.
  expect(series[0].rate.rate).toBeCloseTo(60 / 9 / 2);
  jest.useRealTimers();
});
