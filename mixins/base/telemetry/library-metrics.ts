/** The declarations of the metrics that the library itself reports. */
import { DURATION_BUCKETS, type MetricsOf, type MetricTable } from "./metric-table.ts";

export const METRICS = {
  "health.problems": {
    type: "gauge",
    shared: true,
    labels: ["kind", "code", "subject"],
    description:
      "1 for each problem that the health check of this node reports, and 0 once it has ended. The kind is outage, stall or warning.",
  },
  "consumer.messages.total": {
    type: "counter",
    labels: ["consumer", "result"],
    description:
      "Deliveries by result: handled, duplicate, retried (failed, and waits for its next attempt), postponed (waits for something that is unavailable), dead_lettered, refused.",
  },
  "consumer.skipped.total": {
    type: "counter",
    labels: ["consumer"],
    description:
      "Events that arrived in the service's queue, but for which no running release of the service has a handler.",
  },
  "consumer.foreign.total": {
    type: "counter",
    labels: ["consumer"],
    description:
      "Events of other teams that match a wildcard and have no contract here. They are skipped; the event log keeps them.",
  },
  "consumer.attempts.failed.total": {
    type: "counter",
    labels: ["consumer", "event_type"],
    description: "Attempts that failed because of an error in the handler.",
  },
  "consumer.transaction.seconds": {
    type: "histogram",
    labels: ["consumer"],
    description:
      "Duration of a consumer's transaction, with one message or a batch: inbox, handlers and their events.",
    buckets: DURATION_BUCKETS,
    alsoInMilliseconds: true,
  },
  "consumer.lag.seconds": {
    type: "histogram",
    labels: ["consumer"],
    description: "Time from an event's timestamp to the commit of its handler.",
    buckets: DURATION_BUCKETS,
    alsoInMilliseconds: true,
  },
  "consumer.paused": {
    type: "gauge",
    labels: ["consumer"],
    description:
      "1 while the consumer, or some of its events, wait for something that is unavailable.",
  },
  "consumer.oldest.seconds": {
    type: "gauge",
    labels: ["consumer"],
    description:
      "Age of the oldest unhandled event in this process. Queues are ordered, so this is the head of the queue.",
  },
  "queue.messages": {
    type: "gauge",
    shared: true,
    labels: ["queue"],
    description:
      "Messages waiting in the queues of the services on this node, including retry and dead-letter queues. Retries that RabbitMQ holds count if RABBITMQ_MANAGEMENT_URL is set.",
  },
  "deadletters.open": {
    type: "gauge",
    shared: true,
    labels: ["consumer"],
    description: "Dead letters that wait for an operator to replay or discard them.",
  },
  "schedule.next.timestamp.seconds": {
    type: "gauge",
    shared: true,
    labels: ["service", "kind", "expression"],
    description: "When a schedule is due next.",
  },
  "schedule.last.timestamp.seconds": {
    type: "gauge",
    shared: true,
    labels: ["service", "kind"],
    description: "When the last run of a schedule ended.",
  },
  "schedule.last.failed": {
    type: "gauge",
    shared: true,
    labels: ["service", "kind"],
    description: "1 if the last run of a schedule failed permanently.",
  },
  "relay.lost.places": {
    type: "gauge",
    labels: [],
    description:
      "How often this relay has skipped ahead in MongoDB's change stream, because reading kept failing at one position.",
  },
  "relay.stream.stalled.seconds": {
    type: "gauge",
    labels: [],
    description:
      "Time since the change stream last made progress. Meanwhile the sweep publishes waiting events.",
  },
  "relay.waiting.seconds": {
    type: "gauge",
    labels: [],
    description: "Age of the oldest unpublished event in the outboxes of all services.",
  },
  "relay.stalled": {
    type: "gauge",
    labels: [],
    description:
      "1 while events are waiting in an outbox and the relay has published nothing for 15 s.",
  },
  "relay.refused.keys": {
    type: "gauge",
    labels: [],
    description:
      "Routing keys whose events wait because a full queue refuses them. The relay's log names them.",
  },
  "outbox.pending": {
    type: "gauge",
    shared: true,
    labels: ["service"],
    description: "Events in the outbox that are not published yet.",
  },
  "outbox.oldest.seconds": {
    type: "gauge",
    shared: true,
    labels: ["service"],
    description: "Age of the oldest event in the outbox that is not published yet.",
  },
  "relay.holder": {
    type: "gauge",
    labels: [],
    description: "1 on the node whose relay is active.",
  },
  "relay.epoch": {
    type: "gauge",
    labels: [],
    description:
      "A counter that increases each time a relay takes the lease and becomes the active one.",
  },
  "relay.confirms.inflight": {
    type: "gauge",
    labels: [],
    description:
      "Messages that the relay has sent and RabbitMQ has not confirmed yet. At most 1,000.",
  },
  "relay.published": {
    type: "gauge",
    labels: [],
    description: "Messages confirmed since this relay became active.",
  },
  "mongo.pool.connections": {
    type: "gauge",
    labels: ["state"],
    description: "Connections to MongoDB: open, and in use.",
  },
} as const satisfies MetricTable;

declare module "./metric-table.ts" {
  interface MetricTypes extends MetricsOf<typeof METRICS> {}
}
