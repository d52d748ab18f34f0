/** The names of the exchange, the queues and the message headers that the library uses. */

/** The topic exchange to which all events are published. The routing key is the event type. */
export const EVENTS_EXCHANGE = "app.events";
/** Returns whether a binding pattern contains `*` or `#`, and so matches more than one event type. */
export const isWildcard = (pattern: string): boolean => /[*#]/.test(pattern);
export const mainQueueName = (service: string): string => `${service}.q`;
export const deadLetterQueueName = (service: string): string => `${service}.dlq`;
/** The default delays before the second to fifth retry of a failed event, in seconds. The first retry is immediate. */
export const RETRY_DELAYS_S = [1, 2, 4, 8] as const;
export const retryQueueName = (service: string, seconds: number): string =>
  `${service}.retry.${seconds}s`;
/**
 * After this many unacknowledged deliveries, RabbitMQ moves a message to the dead letter queue, because it may be
 * crashing its consumer.
 */
export const DELIVERY_LIMIT = 20;
/**
 * The delivery limit of a dead letter queue. It is very high, because the process that stores dead letters in MongoDB
 * may crash for reasons that have nothing to do with the message.
 */
export const DEAD_LETTER_LIMIT = 1_000;
/**
 * The queue for messages that exceed a dead letter queue's delivery limit. It has no consumer, so an alert informs the
 * operators.
 */
export const PARKED_QUEUE = "parked.dlq";
/**
 * Returns whether a queue should have a consumer. Retry queues have none, because their messages only wait for a delay.
 * `parked.dlq` has none, because it keeps the dead letters that could not be stored until an operator moves them.
 */
export const needsConsumer = (queue: string): boolean =>
  !isParkedQueue(queue) && !queue.includes(".retry.");
export const isParkedQueue = (queue: string): boolean =>
  `.${queue}`.endsWith(`.${PARKED_QUEUE}`);

/** Builds the names of the services' queues. Each name starts with the option `queuePrefix`. */
export interface QueueNames {
  readonly prefix: string;
  readonly parked: string;
  main(service: string): string;
  retry(service: string, seconds: number): string;
  deadLetters(service: string): string;
}

export const queueNames = (prefix = ""): QueueNames => ({
  prefix,
  parked: prefix + PARKED_QUEUE,
  main: (service) => prefix + mainQueueName(service),
  retry: (service, seconds) => prefix + retryQueueName(service, seconds),
  deadLetters: (service) => prefix + deadLetterQueueName(service),
});

export const HEADER = {
  /** The id of the event whose handler published this event. */
  causationId: "x-causation-id",
  /** Who caused the event: a user's id, or `system:<service>`. */
  actorId: "x-actor-id",
  aggregateId: "x-aggregate-id",
  /** The version of the changed entity (the aggregate) after the change. A higher number is newer. */
  aggregateVersion: "x-aggregate-version",
  traceparent: "traceparent",
  /** The values from the request's `ctx.meta` whose keys are listed in the option `metaKeys`, as JSON. */
  context: "x-moleculer-meta",
  /** The span that was active in Moleculer's tracer when the event was published, as JSON. */
  parentSpan: "x-moleculer-span",
  /** The number of failed attempts so far. It is set on the copies in retry queues and dead letter queues. */
  attempt: "x-attempt",
  firstFailedAt: "x-first-failed-at",
  errorCode: "x-error-code",
  errorMessage: "x-error-message",
  /** The file, line and column in the application's code where the error was thrown. */
  errorPlace: "x-error-place",
  /** The name of the service whose handler has failed. */
  consumer: "x-consumer",
  /**
   * The number of the retry cycle. It starts at 1, and increases each time an operator replays the event's dead letter.
   */
  episode: "x-episode",
  /** On a replayed message, the id of its stored dead letter, so that another failure updates the same document. */
  deadLetter: "x-dead-letter",
  /** The number of earlier deliveries that were not acknowledged. Quorum queues set this header. */
  deliveryCount: "x-delivery-count",
  /** The number of all earlier deliveries. Quorum queues set this header since RabbitMQ 4.3. */
  acquiredCount: "x-acquired-count",
  /** How long the event has been postponed because a service or server was unavailable, in milliseconds. */
  waitedMs: "x-waited-ms",
  /** On a copy of a message, the original's `user_id` property, which names the RabbitMQ user who sent it. */
  senderLogin: "x-sender-login",
  /** Set on a copy that had to be sent without the publisher's custom headers. It contains the reason. */
  headersDropped: "x-headers-dropped",
} as const;
