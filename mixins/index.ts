/**
 * The front door: the middleware, the mixins, and the types of transactions, handlers and jobs. README.md explains them.
 *
 *   outbox       events stored in the transaction of their change, until the relay has published them
 *   relay        publishes all outboxes to the exchange; one is active among the nodes
 *   inbox        ids of handled events, stored in the transaction of their effect, so that a duplicate has none
 *   dead letter  an event that has failed for good, kept until an operator replays or discards it
 *   job          work outside MongoDB, or a timer, stored in the transaction that needs it
 */

export type { Envelope, EventMeta, IncomingEvent } from "./amqp/envelope.ts";
export type { Backbone, BackboneExtras } from "./backbone.ts";
export {
  BRIEF,
  type EventHandler,
  type Handle,
  type HandlerOf,
  type Handlers,
  type HandlersOf,
  type HandlerTools,
  onTogether,
  SLOW,
} from "./consumer/handler.ts";
export type { Call, Logger, Tools } from "./contracts/tools.ts";
export { CommitUnknownError, TransactionEndedError } from "./errors/errors.ts";
export { SetupError } from "./errors/setup-error.ts";
export {
  type AnyJobKind,
  type Away,
  type EndTogether,
  isAwayTooLong,
  type JobKind,
  type JobTools,
  type Retry,
  type Settle,
  untilDone,
} from "./jobs/job.ts";
export type { PoolOptions } from "./jobs/pool.ts";
export type { BackboneOptions, RelayLimits, Retention } from "./options.ts";
export type { NewJob } from "./outbox/job-row.ts";
export type { FactOptions } from "./outbox/row.ts";
export type { BackgroundStore, Store } from "./outbox/store.ts";
export type { Tx } from "./outbox/transaction.ts";
export { consumerMixin } from "./service/consumer-mixin.ts";
export type { Consume, Consumes } from "./service/consumes.ts";
export { type IdempotencyMeta, idempotencyMixin } from "./service/idempotency-mixin.ts";
export { type JobsOptions, jobsMixin } from "./service/jobs-mixin.ts";
export { idempotencyKeys } from "./service/key-scope.ts";
export { backbone } from "./service/middleware.ts";
export {
  type OutboxMethods,
  type OutboxOptions,
  outboxMixin,
} from "./service/outbox-mixin.ts";
export { relayMixin } from "./service/relay-mixin.ts";
export type { BackboneSchema, BackboneService } from "./service/schema-types.ts";
