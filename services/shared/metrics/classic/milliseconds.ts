/**
 * Reports selected histograms a second time, converted from seconds to milliseconds. The names of these copies end in
 * `_time` instead of `_seconds`.
 */
import type { Histogram, Registry } from "prom-client";
import type { PrometheusMetrics } from "#shared/metrics/prometheus";
import type { Labels, MetricFamily, Sample } from "./family.ts";

const listSourceHistograms = (metrics: PrometheusMetrics): string[] =>
  Object.entries(metrics.table).flatMap(([name, { alsoInMilliseconds }]) =>
    alsoInMilliseconds ? metrics.prometheusName(name) : [],
  );

export const millisecondFamilies = (
  metrics: PrometheusMetrics,
  registry: Registry,
): MetricFamily[] =>
  listSourceHistograms(metrics).map((source) => ({
    name: source.replace(/seconds$/, "time"),
    help: `${source} in milliseconds.`,
    suffixes: ["_bucket", "_sum", "_count"],
    async read(): Promise<Sample[]> {
      const { values } = await (registry.getSingleMetric(source) as Histogram).get();
      return values.map(({ metricName = source, labels, value }) => {
        const suffix = metricName.slice(source.length);
        const { le } = labels;
        return {
          suffix,
          labels: {
            ...labels,
            ...(typeof le === "number" && { le: le * 1_000 }),
          } as Labels,
          value: suffix === "_sum" ? value * 1_000 : value,
        };
      });
    },
  }));
