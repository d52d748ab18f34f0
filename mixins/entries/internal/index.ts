/**
 * The module `#backbone`. The application in this repository imports the library through this folder, which the npm
 * package does not export.
 */

export { backbone } from "../../backbone.middleware.ts";
export type { Backbone, BackboneExtras } from "../../backbone.ts";
export type { Envelope, EventMeta, IncomingEvent } from "../../base/amqp/envelope.ts";
export type { Call, Logger, Tools } from "../../base/contracts/tools.ts";
export {
  CommitUnknownError,
  TransactionEndedError,
} from "../../base/util/errors/errors.ts";
export { SetupError } from "../../base/util/errors/setup-error.ts";
export type {
  BatchHandler,
  DomainHandler,
  DomainHandlers as HandlersOf,
  EventHandler,
  Handle,
  Handlers,
  HandlerTools,
} from "../../consumer/handler.ts";
export { consumerMixin } from "../../consumer.mixin.ts";
export { idempotencyMixin } from "../../idempotency.mixin.ts";
export {
  type AnyJobKind,
  type EndTogether,
  isUnavailableTooLong,
  type JobKind,
  type JobTools,
  type Retry,
  type Settle,
  type Unavailability,
  untilDone,
} from "../../jobs/job.ts";
export type { PoolOptions } from "../../jobs/pool.ts";
export { jobsMixin } from "../../jobs.mixin.ts";
export type { BackboneOptions, Retention } from "../../options.ts";
export type { NewJob } from "../../outbox/job-row.ts";
export type { PublishOptions } from "../../outbox/row.ts";
export type { BackgroundStore, Store } from "../../outbox/store.ts";
export type { Tx } from "../../outbox/tx.ts";
export { type OutboxMethods, outboxMixin } from "../../outbox.mixin.ts";
export { relayMixin } from "../../relay.mixin.ts";
export type { Consume, Consumes } from "../../service/consumes.ts";
export { idempotencyKeys } from "../../service/key-scope.ts";
export type { BackboneSchema, BackboneService } from "../../service/schema-types.ts";
