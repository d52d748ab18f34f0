/**
 * All metrics, named by Prometheus conventions: base units, and `total` for counters. docs/metrics.md is generated from
 * this table, with underscores instead of dots.
 */
export interface MetricDef {
  readonly type: "counter" | "gauge" | "histogram";
  readonly labels: readonly string[];
  readonly description: string;
  /** Upper bounds of a histogram's buckets. */
  readonly buckets?: readonly number[];
  /**
   * The value describes a database or a broker, so every node that runs the service reports the same. Aggregate it with
   * `max`, not `sum`.
   */
  readonly shared?: true;
}

const SECONDS = [
  0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 60,
];

export const METRICS = {
  "residents.consumer.messages.total": {
    type: "counter",
    labels: ["consumer", "result"],
    description:
      "Deliveries by result: handled, duplicate, retried (moved to a retry queue), dead_lettered, refused.",
  },
  "residents.consumer.attempts.failed.total": {
    type: "counter",
    labels: ["consumer", "event_type"],
    description: "Attempts that failed because of an error in the handler.",
  },
  "residents.consumer.transaction.seconds": {
    type: "histogram",
    labels: ["consumer"],
    description:
      "Duration of a consumer's transaction, with one message or a batch: inbox, handlers and their events.",
    buckets: SECONDS,
  },
  "residents.consumer.lag.seconds": {
    type: "histogram",
    labels: ["consumer"],
    description: "Time from an event's timestamp to the commit of its handler.",
    buckets: SECONDS,
  },
  "residents.consumer.paused": {
    type: "gauge",
    labels: ["consumer"],
    description:
      "1 while the consumer is paused because something it needs is unavailable.",
  },
  "residents.consumer.oldest.seconds": {
    type: "gauge",
    labels: ["consumer"],
    description:
      "Age of the oldest unhandled event in this process. Queues are ordered, so this is the head of the queue.",
  },
  "residents.queue.messages": {
    type: "gauge",
    shared: true,
    labels: ["queue"],
    description:
      "Messages ready in the queues of the services on this node, including retry and dead-letter queues.",
  },
  "residents.http.streams.open": {
    type: "gauge",
    labels: [],
    description: "Open change streams on this gateway.",
  },
  "residents.deadletters.open": {
    type: "gauge",
    shared: true,
    labels: ["consumer"],
    description: "Dead letters that need a decision.",
  },
  "residents.relay.lost.places": {
    type: "gauge",
    labels: [],
    description:
      "Positions of the change stream that this relay has skipped after repeated failures.",
  },
  "residents.relay.stream.stalled.seconds": {
    type: "gauge",
    labels: [],
    description:
      "Time since the change stream last made progress. Meanwhile the sweep publishes waiting events.",
  },
  "residents.relay.waiting.seconds": {
    type: "gauge",
    labels: [],
    description: "Age of the oldest unpublished row of all services.",
  },
  "residents.relay.stalled": {
    type: "gauge",
    labels: [],
    description: "1 while rows are waiting and nothing was published for 15 s.",
  },
  "residents.outbox.pending": {
    type: "gauge",
    shared: true,
    labels: ["service"],
    description: "Unpublished rows.",
  },
  "residents.outbox.oldest.seconds": {
    type: "gauge",
    shared: true,
    labels: ["service"],
    description: "Age of the oldest unpublished row.",
  },
  "residents.relay.holder": {
    type: "gauge",
    labels: [],
    description: "1 on the node whose relay is active.",
  },
  "residents.relay.epoch": {
    type: "gauge",
    labels: [],
    description: "Fencing epoch of the lease.",
  },
  "residents.relay.confirms.inflight": {
    type: "gauge",
    labels: [],
    description: "Published, but not yet confirmed messages, at most 1,000.",
  },
  "residents.relay.published": {
    type: "gauge",
    labels: [],
    description: "Messages confirmed since this relay became active.",
  },
  "residents.http.request.seconds": {
    type: "histogram",
    labels: ["method", "route", "status"],
    description:
      "Duration of a request until the last byte of the response. `route` is the pattern of the path.",
    buckets: SECONDS,
  },
  "residents.mongo.pool.connections": {
    type: "gauge",
    labels: ["state"],
    description: "Connections to MongoDB: open, and in use.",
  },
  "residents.payments.total": {
    type: "counter",
    labels: ["outcome"],
    description: "Payments by result: succeeded, failed, cancelled.",
  },
  "residents.payments.stuck": {
    type: "gauge",
    shared: true,
    labels: [],
    description: "Overdue payments. GET /ops/billing/stuck-payments shows the reasons.",
  },
  "residents.payments.unreconciled": {
    type: "gauge",
    shared: true,
    labels: [],
    description:
      "Money on which we and the provider disagree, in minor units. Sampled hourly from the newest 100 payments of the last 24 hours.",
  },
  "residents.refunds.failed": {
    type: "gauge",
    shared: true,
    labels: [],
    description:
      "Refunds that the provider could not send. An operator must repeat them.",
  },
  "residents.ledger.imbalance": {
    type: "gauge",
    shared: true,
    labels: [],
    description: "Difference in the ledger, in minor units. Alert on any value but 0.",
  },
  "residents.ledger.unallocated": {
    type: "gauge",
    shared: true,
    labels: [],
    description:
      "Money from bank transfers that is not assigned to an invoice yet, in minor units.",
  },
  "residents.webhooks.lag.seconds": {
    type: "histogram",
    labels: ["provider"],
    description:
      "Time from an event at the payment provider until its webhook was processed.",
    buckets: SECONDS,
  },
  "residents.webhooks.total": {
    type: "counter",
    labels: ["provider", "outcome"],
    description:
      "Webhooks of payment providers: received, repeated, or refused (unsigned, old, forged, malformed). Alert on 10 refused ones per minute.",
  },
  "residents.action.seconds": {
    type: "histogram",
    labels: ["action", "outcome"],
    description:
      "Duration of an action call: ok, refused (an error of the caller), failed.",
    buckets: SECONDS,
  },
  "residents.marketplace.quotes": {
    type: "gauge",
    shared: true,
    labels: ["status"],
    description: "Quotes by status.",
  },
  "residents.marketplace.jobs": {
    type: "gauge",
    shared: true,
    labels: ["status"],
    description: "Marketplace jobs by status.",
  },
  "residents.marketplace.jobs.stuck": {
    type: "gauge",
    shared: true,
    labels: [],
    description: "Jobs whose next automatic step is overdue; see GET /ops/sagas.",
  },
  "residents.marketplace.first.offer.seconds": {
    type: "gauge",
    shared: true,
    labels: [],
    description:
      "Median time from a request to its first offer in the last 30 days. 0: there was none.",
  },
} as const satisfies Record<string, MetricDef>;

export type MetricName = keyof typeof METRICS;
type LabelsOf<N extends MetricName> = (typeof METRICS)[N]["labels"][number];
export type Labels<N extends MetricName> = Readonly<Record<LabelsOf<N>, string>>;
