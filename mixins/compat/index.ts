/** Deprecated exports of the main entry point. They keep code for earlier releases working. Don't add new names here. */

export type {
  /** @deprecated */ Envelope,
  /** @deprecated */ EventMeta,
} from "../amqp/envelope.ts";
export type {
  /** @deprecated */ Backbone,
} from "../backbone.ts";
export {
  /** @deprecated */ BRIEF,
  /** @deprecated */ type EventHandler,
  /** @deprecated */ type Handle,
  /** @deprecated */ type HandlerOf,
  /** @deprecated */ type Handlers,
  /** @deprecated */ onTogether,
  /** @deprecated */ SLOW,
} from "../consumer/handler.ts";
export type {
  /** @deprecated */ Call,
  /** @deprecated */ Logger,
  /** @deprecated */ Tools,
} from "../contracts/tools.ts";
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
} from "../jobs/job.ts";
export type { /** @deprecated */ PoolOptions } from "../jobs/pool.ts";
export type {
  /** @deprecated */ RelayLimits,
  /** @deprecated */ Retention,
} from "../options.ts";
export type { /** @deprecated */ PublishOptions as FactOptions } from "../outbox/row.ts";
export type {
  /** @deprecated */ BackgroundStore,
  /** @deprecated */ Store,
} from "../outbox/store.ts";
export type {
  /** @deprecated */ OutboxMethods,
  /** @deprecated */ OutboxOptions,
} from "../outbox.mixin.ts";
export type { /** @deprecated */ Consume } from "../service/consumes.ts";
