/** `#backbone`. This folder holds what the product of this repository imports; the package does not export it. */

export type { Envelope, EventMeta, IncomingEvent } from "../amqp/envelope.ts";
export type { Backbone, BackboneExtras } from "../backbone.ts";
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
} from "../consumer/handler.ts";
export type { Call, Logger, Tools } from "../contracts/tools.ts";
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
} from "../jobs/job.ts";
export type { PoolOptions } from "../jobs/pool.ts";
export type { BackboneOptions, RelayLimits, Retention } from "../options.ts";
export type { NewJob } from "../outbox/job-row.ts";
export type { FactOptions } from "../outbox/row.ts";
export type { BackgroundStore, Store } from "../outbox/store.ts";
export type { Tx } from "../outbox/transaction.ts";
export { consumerMixin } from "../service/consumer-mixin.ts";
export type { Consume, Consumes } from "../service/consumes.ts";
export { type IdempotencyMeta, idempotencyMixin } from "../service/idempotency-mixin.ts";
export { type JobsOptions, jobsMixin } from "../service/jobs-mixin.ts";
export { idempotencyKeys } from "../service/key-scope.ts";
export { backbone } from "../service/middleware.ts";
export {
  type OutboxMethods,
  type OutboxOptions,
  outboxMixin,
} from "../service/outbox-mixin.ts";
export { relayMixin } from "../service/relay-mixin.ts";
export type { BackboneSchema, BackboneService } from "../service/schema-types.ts";
export { CommitUnknownError, TransactionEndedError } from "../util/errors/errors.ts";
export { SetupError } from "../util/errors/setup-error.ts";
