/** The metrics of billing. */
import { DURATION_BUCKETS, type MetricsOf, type MetricTable } from "#backbone/support";

export const metrics = {
  "payments.total": {
    type: "counter",
    labels: ["outcome"],
    description: "Payments by result: succeeded, failed, cancelled.",
  },
  "payments.stuck": {
    type: "gauge",
    shared: true,
    labels: [],
    description:
      "Payments that are overdue, or have neither bought anything nor been refunded. GET /ops/billing/stuck-payments shows the reasons.",
  },
  "payments.unreconciled": {
    type: "gauge",
    shared: true,
    labels: [],
    description:
      "Money on which we and the provider disagree, in minor units. Sampled hourly from the newest 100 payments of the last 24 hours.",
  },
  "refunds.failed": {
    type: "gauge",
    shared: true,
    labels: [],
    description:
      "Refunds that the provider could not send. An operator must repeat them.",
  },
  "ledger.imbalance": {
    type: "gauge",
    shared: true,
    labels: [],
    description:
      "The amount by which the ledger does not add up, in minor units such as cents. Alert on any value but 0.",
  },
  "ledger.unallocated": {
    type: "gauge",
    shared: true,
    labels: [],
    description:
      "Money from bank statements that belongs to no payer yet, in minor units.",
  },
  "webhooks.lag.seconds": {
    type: "histogram",
    labels: ["provider"],
    description:
      "Time from an event at the payment provider until its webhook was processed.",
    buckets: DURATION_BUCKETS,
  },
  "webhooks.total": {
    type: "counter",
    labels: ["provider", "outcome"],
    description:
      "Webhooks of payment providers: received, repeated, or refused (unsigned, old, forged, malformed). Alert on 10 refused ones per minute.",
  },
} as const satisfies MetricTable;

declare module "#backbone/support" {
  interface MetricTypes extends MetricsOf<typeof metrics> {}
}
