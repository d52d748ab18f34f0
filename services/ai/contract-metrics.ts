/** The metrics of ai. */
import type { MetricsOf, MetricTable } from "#backbone/support";

export const metrics = {
  "ai.requests.total": {
    type: "counter",
    labels: ["outcome"],
    description:
      "Questions for the external AI provider: answered, refused, unusable, or away (unavailable, or the daily budget is used up).",
  },
} as const satisfies MetricTable;

declare module "#backbone/support" {
  interface MetricTypes extends MetricsOf<typeof metrics> {}
}
