/**
 * The main entry: the middleware, the mixins, and the types of transactions, handlers and jobs. README.md explains them.
 *
 *   outbox       events stored in the transaction of their change, until the relay has published them
 *   relay        publishes all outboxes to the exchange; one is active among the nodes
 *   inbox        ids of handled events, stored in the transaction of their effect, so that a duplicate has none
 *   dead letter  an event that has failed for good, kept until an operator replays or discards it
 *   job          work outside MongoDB, or a timer, stored in the transaction that needs it
 */

export type { IncomingEvent } from "./amqp/envelope.ts";
export { backbone } from "./backbone.middleware.ts";
export type { HandlersOf, HandlerTools } from "./consumer/handler.ts";
export { consumerMixin } from "./consumer.mixin.ts";
export { type IdempotencyMeta, idempotencyMixin } from "./idempotency.mixin.ts";
export { jobKind } from "./jobs/job-kind.ts";
export { type JobsOptions, jobsMixin } from "./jobs.mixin.ts";
export type { BackboneOptions } from "./options.ts";
export type { NewJob } from "./outbox/job-row.ts";
export type { Tx } from "./outbox/tx.ts";
export { outboxMixin } from "./outbox.mixin.ts";
export { relayMixin } from "./relay.mixin.ts";
export type { ConsumeAll, Consumes } from "./service/consumes.ts";
export { idempotencyKeys } from "./service/key-scope.ts";
export type { BackboneSchema, BackboneService } from "./service/schema-types.ts";
export { CommitUnknownError, TransactionEndedError } from "./util/errors/errors.ts";
export { SetupError } from "./util/errors/setup-error.ts";

// These keep working for the programs that use them. New programs need only what docs/options.md lists.

export type {
  /** @deprecated */ Envelope,
  /** @deprecated */ EventMeta,
} from "./amqp/envelope.ts";
export type {
  /** @deprecated */ Backbone,
  /** @deprecated */ BackboneExtras,
} from "./backbone.ts";
export {
  /** @deprecated */ BRIEF,
  /** @deprecated */ type EventHandler,
  /** @deprecated */ type Handle,
  /** @deprecated */ type HandlerOf,
  /** @deprecated */ type Handlers,
  /** @deprecated */ onTogether,
  /** @deprecated */ SLOW,
} from "./consumer/handler.ts";
export type {
  /** @deprecated */ Call,
  /** @deprecated */ Logger,
  /** @deprecated */ Tools,
} from "./contracts/tools.ts";
export {
  /** @deprecated */ type AnyJobKind,
  /** @deprecated */ type EndTogether,
  /** @deprecated */ isUnavailableTooLong as isAwayTooLong,
  /** @deprecated */ type JobKind,
  /** @deprecated */ type JobTools,
  /** @deprecated */ type Retry,
  /** @deprecated */ type Settle,
  /** @deprecated */ type Unavailability as Away,
  /** @deprecated */ untilDone,
} from "./jobs/job.ts";
export type { /** @deprecated */ PoolOptions } from "./jobs/pool.ts";
export type {
  /** @deprecated */ RelayLimits,
  /** @deprecated */ Retention,
} from "./options.ts";
export type { /** @deprecated */ PublishOptions as FactOptions } from "./outbox/row.ts";
export type {
  /** @deprecated */ BackgroundStore,
  /** @deprecated */ Store,
} from "./outbox/store.ts";
export type {
  /** @deprecated */ OutboxMethods,
  /** @deprecated */ OutboxOptions,
} from "./outbox.mixin.ts";
export type { /** @deprecated */ Consume } from "./service/consumes.ts";
