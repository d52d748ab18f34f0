/**
 * The schemas of the operators' actions on an outbox, such as `{service}.republishOutbox`. Both the actions and their
 * callers use them.
 */
import Type, { type Static } from "typebox";
import {
  closed,
  Id,
  nullable,
  oneOf,
  Time,
  text,
} from "../base/contracts/schema/fields.ts";

/** `republishOutbox` stops counting the matching events at this number. */
export const MAX_COUNT = 1_000_000;

const republishFields = {
  from: Type.String({
    format: "date-time",
    description: "Start of the publication period, inclusive",
  }),
  to: Type.String({
    format: "date-time",
    description:
      "The end of the publication period, exclusive. It can't be in the future, because the period would then include the republished events themselves.",
  }),
  eventType: Type.Optional(
    Type.String({
      minLength: 1,
      maxLength: 200,
      description: "Republishes only the events of this type.",
    }),
  ),
  dryRun: Type.Optional(
    Type.Boolean({ description: "Counts the events, and republishes none." }),
  ),
};
export const RepublishParams = Type.Object(republishFields, closed);
export const RepublishedSchema = Type.Object({
  service: Type.String(),
  found: Type.Integer({
    description: `The number of matching events. Counting stops at ${MAX_COUNT}.`,
  }),
  /** The number of matching events that this call has marked to be sent again. */
  republished: Type.Integer(),
});

export type RepublishRequest = Static<typeof RepublishParams>;
export type Republished = Static<typeof RepublishedSchema>;

/**
 * The parameters for listing the failed outbox rows of one service. An action that queries several services adds a
 * field for the service's name.
 */
export const listFailedFields = {
  state: Type.Optional(oneOf("failed", "discarded")),
  limit: Type.Optional(
    Type.Integer({
      minimum: 1,
      maximum: 500,
      description: "Rows per service, 50 by default",
    }),
  ),
};
const idField = { id: Id };
export const discardFields = { ...idField, reason: text(500) };
export const ListFailedParams = Type.Object(listFailedFields, closed);
export const RetryFailedParams = Type.Object(idField, closed);
export const DiscardFailedParams = Type.Object(discardFields, closed);
export const FailedRowSchema = Type.Object({
  service: Type.String(),
  id: Type.String(),
  eventId: Type.String(),
  eventType: Type.String(),
  timestamp: Time,
  queue: nullable(
    Type.String({
      description:
        "For the replay of a dead letter, the only queue that gets the message. Otherwise null",
    }),
  ),
  failedAt: nullable(Time),
  failure: nullable(
    Type.String({
      description:
        "Why the row can't be published. It is null if the row waits to be sent again",
    }),
  ),
  discarded: nullable(
    Type.Object({ at: Time, by: Type.String(), reason: Type.String() }),
  ),
});

export type ListFailedRequest = Static<typeof ListFailedParams>;
export type RetryFailedRequest = Static<typeof RetryFailedParams>;
export type DiscardFailedRequest = Static<typeof DiscardFailedParams>;
export type FailedRow = Static<typeof FailedRowSchema>;

/** `traceRequest` stops after it has found more than this many events. */
export const MAX_REQUEST_EVENTS = 500;
export const TraceRequestParams = Type.Object(
  {
    requestId: Type.String({ minLength: 1, maxLength: 255 }),
    from: Type.Optional(Time),
    to: Type.Optional(Time),
  },
  closed,
);
export type RequestSearch = Static<typeof TraceRequestParams>;

/** The counts and times that describe a service's outbox. */
export interface OutboxState {
  service: string;
  /** The name of the service's database. */
  database: string;
  /**
   * The number of rows that wait to be published, including rows for which no queue is bound. Failed rows are not
   * included.
   */
  pending: number;
  /** The number of pending rows for which no queue was bound at the last attempt. */
  unroutable: number;
  /** The number of rows that can't be published, and wait for an operator's decision. */
  failed: number;
  oldestPendingAt: Date | null;
  lastPublishedAt: Date | null;
}
