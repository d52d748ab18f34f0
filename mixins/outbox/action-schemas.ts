/**
 * Schemas of the actions on an outbox, used by the owners' internal action (`{service}.republishOutbox`) and by
 * those who call them.
 */
import Type, { type Static } from "typebox";
import { closed, Id, nullable, oneOf, Time, text } from "../contracts/schema/fields.ts";

/** Counting stops here. */
export const MAX_COUNT = 1_000_000;

const interval = {
  from: Type.String({
    format: "date-time",
    description: "Start of the publication period, inclusive",
  }),
  to: Type.String({
    format: "date-time",
    description:
      "End of the publication period, exclusive. It can't be in the future, because events sent again would be found again",
  }),
  eventType: Type.Optional(
    Type.String({ minLength: 1, maxLength: 200, description: "Only these" }),
  ),
  dryRun: Type.Optional(Type.Boolean({ description: "Only count" })),
};
export const RepublishParams = Type.Object(interval, closed);
export const RepublishedSchema = Type.Object({
  service: Type.String(),
  found: Type.Integer({ description: `At most ${MAX_COUNT}` }),
  /** Number of those that will be sent now. */
  republished: Type.Integer(),
});

export type Republish = Static<typeof RepublishParams>;
export type Republished = Static<typeof RepublishedSchema>;

/** These parameters address one service. An action that can ask several services adds a field for the service's name. */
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
const one = { id: Id };
export const discardFields = { ...one, reason: text(500) };
export const ListFailedParams = Type.Object(listFailedFields, closed);
export const OneFailedParams = Type.Object(one, closed);
export const DiscardFailedParams = Type.Object(discardFields, closed);
export const FailedRowSchema = Type.Object({
  service: Type.String(),
  id: Type.String(),
  eventId: Type.String(),
  eventType: Type.String(),
  timestamp: Time,
  queue: nullable(Type.String({ description: "For replays: the only target queue" })),
  failedAt: nullable(Time),
  failure: nullable(
    Type.String({
      description: "Why it can't be published; null: it waits to be sent again",
    }),
  ),
  discarded: nullable(
    Type.Object({ at: Time, by: Type.String(), reason: Type.String() }),
  ),
});

export type ListFailed = Static<typeof ListFailedParams>;
export type OneFailed = Static<typeof OneFailedParams>;
export type DiscardFailed = Static<typeof DiscardFailedParams>;
export type FailedRow = Static<typeof FailedRowSchema>;

/** The state of a service's outbox. */
export interface OutboxState {
  service: string;
  /** Nodes of 1.0.0 do not name it. */
  database?: string;
  /** Unconfirmed rows, including unroutable ones, and rows that can't be sent at all. */
  pending: number;
  unroutable: number;
  failed: number;
  oldestPendingAt: Date | null;
  lastPublishedAt: Date | null;
}
