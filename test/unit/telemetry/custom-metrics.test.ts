/** Tests that an application can set a prefix for the metrics and add its own metrics to the library's. */
import { describe, expect, it } from "@jest/globals";
import type { MetricsOf, MetricTable } from "#backbone/support";
import { takeSnapshot } from "#shared/metrics/minute";
import { PrometheusMetrics } from "#shared/metrics/prometheus";

const table = {
  "orders.total": { type: "counter", labels: ["shop"], description: "Placed orders." },
} as const satisfies MetricTable;

declare module "#backbone/support" {
  interface MetricTypes extends MetricsOf<typeof table> {}
}

describe("custom metrics", () => {
  it("serves the library's and the application's metrics with the prefix", async () => {
    const metrics = new PrometheusMetrics("one", { prefix: "shop_", tables: [table] });
    metrics.increment("orders.total", { shop: "north" }, 2);
    metrics.set("outbox.pending", 3, { service: "orders" });
    const page = await metrics.registry?.metrics();
    expect(page).toContain('shop_orders_total{shop="north",node="one"} 2');
    expect(page).toContain('shop_outbox_pending{service="orders",node="one"} 3');
    expect(page).not.toMatch(/residents|payments|http_/);
  });

  it("a snapshot reports zero requests if the application has no request metric", async () => {
    const metrics = new PrometheusMetrics("one");
    metrics.set("relay.published", 5, {});
    expect(await takeSnapshot(metrics)).toMatchObject({
      published: 5,
      requests: 0,
      failures: 0,
    });
  });

  it("rejects a duplicate metric name, and a prefix that is invalid in Prometheus", () => {
    expect(() => new PrometheusMetrics(undefined, { tables: [table, table] })).toThrow(
      "The metric orders.total is declared twice.",
    );
    expect(() => new PrometheusMetrics(undefined, { prefix: "my-shop" })).toThrow(
      /prefix of metrics must consist of letters/,
    );
  });
});
