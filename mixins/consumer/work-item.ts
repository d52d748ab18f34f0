/** The types that describe a message while a consumer processes it. */
import type { Db } from "mongodb";
import type { Backbone } from "../backbone.ts";
import type { DeliveryState } from "../base/amqp/delivery.ts";
import type { IncomingEvent } from "../base/amqp/envelope.ts";
import type { Delivery } from "../base/amqp/subscription.ts";
import type { ServiceTools } from "../base/contracts/tools.ts";
import type { Span } from "../base/telemetry/span.ts";
import type { Candidate } from "./batching/next-batch.ts";
import type { EventHandler } from "./handler.ts";

/** A delivered message, with its decoded event and its handler. */
export interface WorkItem extends Candidate {
  readonly delivery: Delivery;
  readonly event: IncomingEvent;
  /**
   * The event's handler. It is undefined if the service has none, or if the handler's `when` filter has rejected the
   * event.
   */
  readonly handler: EventHandler | undefined;
  readonly state: DeliveryState;
  /** When the message arrived at this node, by `performance.now()`. */
  readonly receivedAt: number;
  /** How long the event's handler took in its latest run. It is an object, so that copies of the item share it. */
  readonly timing: { handlerMs: number };
  /** The span of the current attempt, if tracing is enabled. */
  readonly span?: Span;
}

/** The fields of a `WorkItem` that are needed to run its handler in a transaction. */
export type TransactionItem = Pick<WorkItem, "event" | "handler" | "span"> & {
  readonly state: Pick<DeliveryState, "episode">;
  readonly delivery?: Delivery;
  readonly timing?: WorkItem["timing"];
};

export interface ConsumerContext {
  readonly service: string;
  readonly backbone: Backbone;
  readonly db: Db;
  readonly tools: ServiceTools<string>;
  /** The abort controllers of the running transactions, so that the consumer can abort them when it stops. */
  readonly running?: Set<AbortController>;
}
