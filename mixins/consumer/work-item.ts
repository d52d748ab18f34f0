/** A delivery in the consumer, and what its transaction needs. */
import type { Db } from "mongodb";
import type { DeliveryState } from "../amqp/delivery.ts";
import type { IncomingEvent } from "../amqp/envelope.ts";
import type { Delivery } from "../amqp/subscription.ts";
import type { Backbone } from "../backbone.ts";
import type { Tools } from "../contracts/tools.ts";
import type { Span } from "../telemetry/span.ts";
import type { EventHandler } from "./handler.ts";
import type { Candidate } from "./next-batch.ts";

/** A decoded delivery with its handler. */
export interface Work extends Candidate {
  readonly delivery: Delivery;
  readonly event: IncomingEvent;
  /** undefined: the service has no handler for this event, or the handler's `when` has not selected it. */
  readonly handler: EventHandler | undefined;
  readonly state: DeliveryState;
  /** Time of arrival, in monotonic milliseconds. */
  readonly since: number;
  /** The span of the current attempt, if the backbone has a tracer. */
  readonly span?: Span;
}

/** The part of a `Work` that the inbox transaction needs. */
export type Handled = Pick<Work, "event" | "handler" | "span"> & {
  readonly state: Pick<DeliveryState, "episode">;
  readonly delivery?: Delivery;
};

export interface WorkContext {
  readonly service: string;
  readonly backbone: Backbone;
  readonly db: Db;
  readonly tools: Tools<string>;
  /** The transactions that are running, so that a stop can abort them. */
  readonly running?: Set<AbortController>;
}
