/** Declares the metrics of the service `ai`. */
import type { MetricsOf, MetricTable } from "#backbone/support";

export const metrics = {
  "ai.requests.total": {
    type: "counter",
    labels: ["outcome"],
    description:
      "Questions for the external AI provider: answered, refused, unusable, or away (unavailable, or the daily budget is used up).",
  },
  "ai.model.texts.total": {
    type: "counter",
    labels: ["outcome"],
    description: "Texts and questions for the local language model: done or failed.",
  },
} as const satisfies MetricTable;

declare module "#backbone/support" {
  interface MetricTypes extends MetricsOf<typeof metrics> {}
}
