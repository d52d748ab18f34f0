/** All AMQP names used by this system. */

/** Topic exchange for all events. The routing key is the event type. */
export const EVENTS_EXCHANGE = "app.events";
/** Whether a binding pattern stands for more than one event type. */
export const isWildcard = (pattern: string): boolean => /[*#]/.test(pattern);
export const queueOf = (service: string): string => `${service}.q`;
export const deadLetterQueueOf = (service: string): string => `${service}.dlq`;
/** Delays of the second to fifth retry, in seconds. The first retry is immediate. */
export const RETRY_DELAYS_S = [1, 2, 4, 8] as const;
export const retryQueueOf = (service: string, seconds: number): string =>
  `${service}.retry.${seconds}s`;
/** Deliveries without a result after which the broker dead-letters a message that may be killing its process. */
export const DELIVERY_LIMIT = 20;
/**
 * The limit for dead letters. It is much higher than what the archiver normally needs, because their process may die
 * for other reasons.
 */
export const DEAD_LETTER_LIMIT = 1_000;
/** Receives dead letters that exceed the limit. It has no consumer; an alert informs the operators. */
export const PARKED_QUEUE = "parked.dlq";
/** In the other queues, messages wait for a delay or for a person. */
export const wantsConsumer = (queue: string): boolean =>
  !isParkedQueue(queue) && !queue.includes(".retry.");
export const isParkedQueue = (queue: string): boolean =>
  `.${queue}`.endsWith(`.${PARKED_QUEUE}`);

/** The names of an installation's queues, with the option `queuePrefix`. */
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
  main: (service) => prefix + queueOf(service),
  retry: (service, seconds) => prefix + retryQueueOf(service, seconds),
  deadLetters: (service) => prefix + deadLetterQueueOf(service),
});

export const HEADER = {
  /** Id of the event that directly caused this one. */
  causationId: "x-causation-id",
  /** Who caused it: a user's id, or `system:<service>`. */
  actorId: "x-actor-id",
  aggregateId: "x-aggregate-id",
  /** Version of the aggregate after the change. A higher number is newer. */
  aggregateVersion: "x-aggregate-version",
  traceparent: "traceparent",
  /** JSON: the `metaKeys` of the request's `ctx.meta`. */
  context: "x-moleculer-meta",
  /** JSON: the span of Moleculer's tracer that has caused the event. */
  parentSpan: "x-moleculer-span",
  /** Earlier attempts in this retry cycle (in retry copies and dead letters). */
  attempt: "x-attempt",
  firstFailedAt: "x-first-failed-at",
  errorCode: "x-error-code",
  errorMessage: "x-error-message",
  /** File, line and column in the program. */
  errorPlace: "x-error-place",
  /** The service whose consumer failed. */
  consumer: "x-consumer",
  /** 1 for the first retry cycle, increased with every replay of the dead letter. */
  episode: "x-episode",
  /** Set on replays: id of the dead letter, so that another failure updates the same document. */
  deadLetter: "x-dead-letter",
  /** Set by quorum queues: earlier deliveries without an ack. */
  deliveryCount: "x-delivery-count",
  /** Set by quorum queues since RabbitMQ 4.3: all earlier deliveries. */
  acquiredCount: "x-acquired-count",
  /** Milliseconds for which the event has waited for something that was unavailable. */
  waitedMs: "x-waited-ms",
  /** @deprecated Only nodes of 1.0.0 write and read it. */
  rounds: "x-rounds",
  /** In copies: the `user_id` of the original. */
  senderLogin: "x-sender-login",
  /** In copies without the sender's own headers: why those could not be sent again. */
  headersDropped: "x-headers-dropped",
} as const;
