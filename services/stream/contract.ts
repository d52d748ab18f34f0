import Type, { type Static } from "typebox";
import { type ActionsOf, action, defineContract } from "#shared/contract";
import { exportPerson, Id, nullable, oneOf, patterned, Time } from "#shared/fields";
import { findActions } from "./find/contract.ts";
import { overviewActions } from "./overview/contract.ts";
import { startActions } from "./start/contract.ts";
import { StartSchema } from "./start/schemas.ts";

/**
 * The name of the broadcast that tells the gateways to read new stream entries. A broadcast can get lost, so the
 * gateways also poll.
 */
export const ENTRIES_ADDED = "stream.entries.added";

export const TopicSchema = oneOf("inbox", "tickets", "bookings", "messages");

const Position = patterned(
  "^[0-9]{1,15}$",
  "must be the `id` of an event of this stream: up to 15 digits",
  {
    examples: ["000000000000042"],
    description: "`id` of the last event received. Only later events are sent.",
  },
);
const ObjectRef = Type.Object({ type: Type.String(), id: Id });

/** The types of the events that are sent to open apps. */
export const STREAMED_EVENTS = [
  "notification.sent",
  "ticket.created",
  "ticket.updated",
  "ticket.assigned",
  "ticket.unassigned",
  "ticket.status_changed",
  "ticket.merged",
  "ticket_comment.created",
  "ticket_photos.created",
  "booking.created",
  "booking.status_changed",
  "booking.moved",
  "booking.cancelled",
  "booking.checked_in",
  "message.sent",
] as const;

/**
 * A change as it is sent to an app. It identifies the changed object, but contains none of its text. The app then reads
 * the object through the REST API, which checks the user's permissions.
 */
export const StreamEventSchema = Type.Object({
  type: oneOf(...STREAMED_EVENTS),
  topic: TopicSchema,
  subject: Type.Object(ObjectRef.properties, {
    description: "The object that has changed. Read it again to get its new state.",
  }),
  parent: nullable(
    Type.Object(ObjectRef.properties, {
      description: "The ticket of a comment, or the conversation of a message.",
    }),
  ),
  buildingId: nullable(Id),
  version: nullable(
    Type.Integer({
      description: "Version of the subject after the change, if it has one.",
    }),
  ),
  at: Time,
});
export type Topic = Static<typeof TopicSchema>;

/** The fields of an event together with its position. All clients' streams share one sequence of positions. */
const positionedEventFields = { position: Type.String(), event: StreamEventSchema };

export const stream = defineContract({
  service: "stream",
  summary:
    "Informs open apps of changes immediately, and gathers the start page, the overview and the staff's search from other services.",
  processing: {
    purpose: "Open apps receive changes immediately, and missed ones for a day.",
    afterDeletion: "Nothing, once a day has passed.",
    expires: {
      entries: { what: "live changes, kept for apps that reconnect", period: "25 hours" },
    },
  },
  schemas: { StreamEvent: StreamEventSchema, Start: StartSchema },
  events: {},
  whilePaused: "Open pages do not update by themselves.",
  consumes: [
    ...STREAMED_EVENTS,
    "resident.verified",
    "resident.unverified",
    "user.role_changed",
    "user.deleted",
  ],
  actions: {
    missed: action({
      summary:
        "Stream changes of the caller's notifications, tickets, bookings and messages as server-sent events. Staff also receive those of their buildings",
      access: "user",
      params: {
        topics: Type.Optional(
          Type.Array(TopicSchema, {
            minItems: 1,
            maxItems: 4,
            description: "If set, only events of these topics are sent.",
          }),
        ),
        after: Type.Optional(Position),
      },
      result: Type.Object({
        items: Type.Array(Type.Object(positionedEventFields)),
        position: Type.String({
          description: "Everything up to this position is included.",
        }),
        isGap: Type.Boolean({
          description:
            "True if some entries after the position `after` have already been deleted.",
        }),
      }),
      rest: { method: "GET", path: "/stream", eventStream: "changes", perMinute: 120 },
    }),
    ...startActions,
    ...overviewActions,
    ...findActions,
    since: action({
      summary:
        "Return the next entries for the streams of a gateway. Without a position, return the current one",
      access: "internal",
      params: { after: Type.Optional(Type.String()) },
      result: Type.Object({
        items: Type.Array(
          Type.Object({
            ...positionedEventFields,
            event: nullable(StreamEventSchema),
            audience: Type.Array(Type.String()),
            within: nullable(Id),
            changedAccessOf: nullable(Id),
          }),
        ),
        position: Type.String(),
        isMore: Type.Boolean(),
      }),
    }),
    exportPerson: exportPerson({ events: Type.Array(StreamEventSchema) }),
  },
});

declare module "#shared/contract" {
  interface ActionTypes extends ActionsOf<typeof stream> {}
}
