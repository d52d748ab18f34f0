/** Three histograms of seconds once more, in milliseconds and with names that end in `_time`. */
import type { Histogram, Registry } from "prom-client";
import { prometheusName } from "../metrics.ts";
import type { MetricName } from "../table.ts";
import type { Family, Labels, Sample } from "./family.ts";

const IN_SECONDS: readonly MetricName[] = [
  "residents.consumer.transaction.seconds",
  "residents.consumer.lag.seconds",
  "residents.http.request.seconds",
];

export const millisecondFamilies = (registry: Registry): Family[] =>
  IN_SECONDS.map(prometheusName).map((source) => ({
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
