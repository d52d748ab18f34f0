/** Declares the metrics of the marketplace service. */
import type { MetricsOf, MetricTable } from "#backbone/support";

export const metrics = {
  "marketplace.quotes": {
    type: "gauge",
    shared: true,
    labels: ["status"],
    description: "Quotes by status.",
  },
  "marketplace.jobs": {
    type: "gauge",
    shared: true,
    labels: ["status"],
    description: "Marketplace jobs by status.",
  },
  "marketplace.jobs.stuck": {
    type: "gauge",
    shared: true,
    labels: [],
    description: "Jobs whose next automatic step is overdue; see GET /ops/sagas.",
  },
  "marketplace.first.offer.seconds": {
    type: "gauge",
    shared: true,
    labels: [],
    description:
      "Median time from a request to its first offer in the last 30 days, or 0 if no request got an offer.",
  },
} as const satisfies MetricTable;

declare module "#backbone/support" {
  interface MetricTypes extends MetricsOf<typeof metrics> {}
}
