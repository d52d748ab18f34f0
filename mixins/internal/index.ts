/**
 * The module `#backbone`. The application in this repository imports the library through this folder, which the npm
 * package does not export.
 */

export type { Envelope, EventMeta, IncomingEvent } from "../amqp/envelope.ts";
export { backbone } from "../backbone.middleware.ts";
export type { Backbone, BackboneExtras } from "../backbone.ts";
export {
  type BatchHandler,
  /** @deprecated */ BRIEF,
  type DomainHandler,
  type DomainHandlers as HandlersOf,
  type EventHandler,
  type Handle,
  type HandlerOf,
  type Handlers,
  type HandlerTools,
  /** @deprecated */ onTogether,
  /** @deprecated */ SLOW,
} from "../consumer/handler.ts";
export { consumerMixin } from "../consumer.mixin.ts";
export type { Call, Logger, Tools } from "../contracts/tools.ts";
export { type IdempotencyMeta, idempotencyMixin } from "../idempotency.mixin.ts";
export {
  type AnyJobKind,
  type EndTogether,
  isUnavailableTooLong,
  /** @deprecated */ isUnavailableTooLong as isAwayTooLong,
  type JobKind,
  type JobTools,
  type Retry,
  type Settle,
  type Unavailability,
  /** @deprecated */ type Unavailability as Away,
  untilDone,
} from "../jobs/job.ts";
export type { PoolOptions } from "../jobs/pool.ts";
export { type JobsOptions, jobsMixin } from "../jobs.mixin.ts";
export type { BackboneOptions, RelayLimits, Retention } from "../options.ts";
export type { NewJob } from "../outbox/job-row.ts";
export type {
  PublishOptions,
  /** @deprecated */ PublishOptions as FactOptions,
} from "../outbox/row.ts";
export type { BackgroundStore, Store } from "../outbox/store.ts";
export type { Tx } from "../outbox/tx.ts";
export {
  type OutboxMethods,
  type OutboxOptions,
  outboxMixin,
} from "../outbox.mixin.ts";
export { relayMixin } from "../relay.mixin.ts";
export type { Consume, Consumes } from "../service/consumes.ts";
export { idempotencyKeys } from "../service/key-scope.ts";
export type { BackboneSchema, BackboneService } from "../service/schema-types.ts";
export { CommitUnknownError, TransactionEndedError } from "../util/errors/errors.ts";
export { SetupError } from "../util/errors/setup-error.ts";
