/** Compares the metrics that are served under the names of Moleculer's Prometheus reporter with Moleculer's own. */
import { describe, expect, it } from "@jest/globals";
import { type BrokerOptions, type Context, ServiceBroker } from "moleculer";
import type { Registry } from "prom-client";
import { asMiddleware } from "#backbone/support";
import { buildMetricOptions } from "#shared/metrics/app-metrics";
import { DurationHistogram } from "#shared/metrics/classic/durations";
import { gauge, withRate } from "#shared/metrics/classic/family";
import { serveClassicMetrics } from "#shared/metrics/classic/serve";
import { TrafficMetrics } from "#shared/metrics/classic/traffic";
import { PrometheusMetrics } from "#shared/metrics/prometheus";
import { setUp } from "../../support/fixtures/set-up.ts";

interface MoleculerMetric {
  name: string;
  type: string;
  values: { labels: Record<string, unknown>; value?: number; count?: number }[];
}

const { metrics, registry, theirs } = await setUp(async (defer) => {
  const metrics = new PrometheusMetrics("near", buildMetricOptions([]));
  const registry = metrics.registry as Registry;
  const traffic = new TrafficMetrics();
  const metricsMiddleware = asMiddleware({
    ...traffic.brokerHooks(),
    created: (broker: ServiceBroker) => serveClassicMetrics(broker, metrics, traffic),
  });
  const node = (nodeID: string, options: object = {}): ServiceBroker => {
    const common = {
      namespace: "lab",
      logger: false,
      transporter: "Fake",
      registry: { stopDelay: 0 },
    };
    const broker = new ServiceBroker({
      nodeID,
      skipProcessEventRegistration: true,
      ...common,
      ...options,
    } as BrokerOptions);
    defer(() => broker.stop());
    return broker;
  };
  const localBroker = node("near", {
    middlewares: [metricsMiddleware],
    metrics: { enabled: true, collectProcessMetrics: true },
  });
  const remoteBroker = node("far");
  remoteBroker.createService({ name: "store", actions: { read: () => 1 } });
  localBroker.createService({
    name: "shop",
    actions: {
      buy: {
        params: { size: "number" },
        handler: (ctx: Context) => ctx.call("store.read"),
      },
      hang: () => new Promise(() => {}),
    },
    events: { "shop.opened": () => {} },
  });
  await Promise.all([localBroker.start(), remoteBroker.start()]);
  await localBroker.waitForServices("store", 10_000, 10);
  for (const size of [1, 2, "wrong"])
    await localBroker.call("shop.buy", { size }).catch(() => {});
  await localBroker.call("shop.hang", {}, { timeout: 1 }).catch(() => {});
  await localBroker.emit("shop.opened");
  await localBroker.broadcast("shop.opened");
  const theirs = (): MoleculerMetric[] =>
    (localBroker.metrics.list() as unknown as MoleculerMetric[])
      .filter(({ values }) => values.length > 0)
      .map((metric) => ({ ...metric, name: metric.name.replace(/[.-]/g, "_") }));
  return { metrics, registry, theirs };
});

const readMetricLines = async (name: string): Promise<string[]> =>
  (await registry.metrics()).split("\n").filter((line) => line.startsWith(`${name}{`));

describe("Moleculer-compatible metrics", () => {
  it("serves every Moleculer metric except the date and details that identify the machine", () => {
    const missing = theirs().filter(({ name }) => !registry.getSingleMetric(name));
    const omittedNames = /^(process_arguments$|os_(hostname$|user_|network_|datetime_))/;
    expect(
      missing.map(({ name }) => name).filter((name) => !omittedNames.test(name)),
    ).toEqual([]);
    expect(theirs().length).toBeGreaterThan(60);
  });

  it.each([
    "moleculer_request_total",
    "moleculer_request_active",
    "moleculer_request_error_total",
    "moleculer_request_timeout_total",
    "moleculer_request_levels",
    "moleculer_request_time",
    "moleculer_event_emit_total",
    "moleculer_event_broadcast_total",
    "moleculer_event_received_total",
    "moleculer_transit_publish_total",
    "moleculer_transporter_packets_sent_bytes",
    "moleculer_transporter_packets_received_total",
    "moleculer_registry_nodes_online_total",
    "moleculer_registry_service_endpoints_total",
    "moleculer_registry_action_endpoints_total",
  ])("%s has the same values and labels as in Moleculer", async (name) => {
    const { type, values } = theirs().find(
      (metric) => metric.name === name,
    ) as MoleculerMetric;
    const formatSample = (labels: string[], value: unknown) =>
      `${labels.sort().join()} ${value}`;
    const expected = values.map(({ labels, value, count }) => {
      const labelEntries = Object.entries({ ...labels, namespace: "lab", node: "near" });
      return formatSample(
        labelEntries.map(([label, text]) => `${label}="${text}"`),
        count ?? value,
      );
    });
    const found = (
      await readMetricLines(type === "histogram" ? `${name}_count` : name)
    ).map((line) =>
      formatSample(line.match(/\w+="[^"]*"/g) ?? [], line.split(" ").at(-1)),
    );
    expect(found.sort()).toEqual(expected.sort());
  });

  it("converts histograms from seconds to milliseconds", async () => {
    const labels = { consumer: "search" };
    metrics.observe("consumer.lag.seconds", 0.25, labels);
    metrics.observe("consumer.transaction.seconds", 0.25, labels);
    metrics.observe("http.request.seconds", 0.25, {
      method: "GET",
      route: "/",
      status: "200",
    });
    for (const name of ["consumer_lag", "consumer_transaction", "http_request"]) {
      const buckets = (await readMetricLines(`residents_${name}_time_bucket`)).map(
        (line) => line.replace(/.*le="([^"]+)".* /, "$1:"),
      );
      expect(buckets.join(" ")).toBe(
        "1:0 2.5:0 5:0 10:0 25:0 50:0 100:0 250:1 500:1 1000:1 2500:1 5000:1 10000:1 60000:1 +Inf:1",
      );
      expect(await readMetricLines(`residents_${name}_time_sum`)).toEqual([
        expect.stringMatching(/ 250$/),
      ]);
    }
  });

  it("computes quantiles from the last minute, and buckets from all observations", () => {
    const durations = new DurationHistogram();
    durations.add(20_000, 0);
    for (let ms = 1; ms <= 100; ms++) durations.add(ms, 50_000);
    const samples = durations.samples({}, 70_000);
    const valueAt = (label: string, labelValue: unknown) =>
      samples.find(({ labels }) => labels?.[label] === labelValue)?.value;
    expect([0.5, 0.99].map((quantile) => valueAt("quantile", quantile))).toEqual([
      50, 99,
    ]);
    expect([5, 10_000, "+Inf"].map((le) => valueAt("le", le))).toEqual([5, 100, 101]);
  });

  it("reports the rate per minute since the previous scrape", async () => {
    const state = { count: 0, now: 0 };
    const family = withRate(
      gauge("calls", "", () => state.count),
      undefined,
      () => state.now,
    );
    const rateAt = async (now: number, count: number) => {
      Object.assign(state, { now, count });
      return (await family.read()).find(({ suffix }) => suffix === "_rate")?.value;
    };
    expect([
      await rateAt(15_000, 10),
      await rateAt(15_001, 11),
      await rateAt(45_000, 15),
    ]).toEqual([40, 40, 10]);
  });
});
