/**
 * The schemas of the summaries that an app shows first. They contain only a few fields of each object, and the app
 * reads the rest from the object's own route.
 */

import Type, { type Static } from "typebox";
import { described, Id, nullable, oneOf, Time } from "#shared/fields";
import { CoverUrl } from "#shared/files/file-links";
import { NextBookingSchema } from "../../booking/contract.ts";
import { CategorySchema, IncidentSchema, TicketSchema } from "../../tickets/contract.ts";

export const UnreadSchema = Type.Object({
  notifications: Type.Integer(),
  messages: Type.Integer(),
  conversations: Type.Integer(),
});

const PendingItemSchema = Type.Object({
  type: oneOf("invoice", "booking", "waiting", "quote", "job"),
  id: Id,
  status: Type.String(),
  title: Type.String(),
  period: Type.Optional(
    Type.Object(
      { from: Type.String(), to: Type.String() },
      { description: "The days that an invoice is for." },
    ),
  ),
  until: nullable(described(Time, "When the item is due or expires.")),
  toPay: nullable(
    Type.Object({
      amount: Type.Integer({ description: "The amount in minor units, including tax." }),
      currency: Type.String(),
    }),
  ),
  isPaid: Type.Optional(
    Type.Boolean({
      description:
        "True if the payment has arrived, but the booking or job is not confirmed yet.",
    }),
  ),
});
export type PendingItem = Static<typeof PendingItemSchema>;

const WorkCountSchema = Type.Object({
  kind: oneOf(
    "urgent_tickets",
    "overdue_tickets",
    "unassigned_tickets",
    "claims",
    "moderation_cases",
    "bookings",
    "transfers",
    "disputes",
    "requests",
    "jobs",
  ),
  buildingId: nullable(
    described(
      Id,
      "The building that the work is in, or null if the count covers all the caller's buildings.",
    ),
  ),
  count: Type.Integer(),
  isMore: Type.Boolean({
    description: "True if the real number may be higher than `count`.",
  }),
});
export type WorkCount = Static<typeof WorkCountSchema>;

const unitNameFields = { buildingName: Type.String(), unitName: Type.String() };

export const StartSchema = Type.Object({
  unread: nullable(UnreadSchema),
  posts: Type.Array(
    Type.Object({
      id: Id,
      kind: oneOf("post", "announcement", "emergency"),
      title: Type.String(),
      language: Type.Optional(Type.String()),
      authorName: Type.String(),
      pinned: Type.Boolean(),
      publishedAt: Time,
      coverUrl: CoverUrl,
    }),
    { description: "The first five posts of the caller's feed." },
  ),
  tickets: Type.Array(
    Type.Object({
      id: Id,
      number: Type.Integer(),
      title: Type.String(),
      status: oneOf("open", "in_progress", "deferred", "resolved", "closed", "cancelled"),
      updatedAt: Time,
      category: CategorySchema,
      buildingId: Type.Optional(Id),
      visitAt: TicketSchema.properties.visitAt,
      hasUnreadReply: Type.Optional(Type.Boolean()),
      coverUrl: CoverUrl,
    }),
    { description: "The caller's newest tickets that are not closed or cancelled." },
  ),
  incidents: Type.Optional(
    Type.Array(
      Type.Pick(IncidentSchema, ["id", "buildingId", "title", "text", "expectedEndAt"]),
      {
        description: "The open incidents that affect the caller's homes.",
      },
    ),
  ),
  awaiting: Type.Array(PendingItemSchema, {
    description: "What the caller has to pay, answer or accept.",
  }),
  nextBooking: Type.Optional(
    described(
      NextBookingSchema,
      "The caller's current or next booking. Unpaid bookings are in `awaiting` instead.",
    ),
  ),
  offers: Type.Array(Type.Object({ unitId: Id, ...unitNameFields }), {
    description: "Units that the caller can claim.",
  }),
  claims: Type.Array(
    Type.Object({
      id: Id,
      ...unitNameFields,
      from: nullable(Type.String({ format: "date" })),
      status: oneOf("pending", "upcoming"),
    }),
    {
      description:
        "The caller's residencies that are not verified yet, or that start in the future.",
    },
  ),
  dangers: Type.Array(
    Type.Pick(TicketSchema, [
      "id",
      "title",
      "buildingId",
      "buildingName",
      "unitName",
      "danger",
    ]),
    { description: "For staff: the open dangers of their buildings, at most 100." },
  ),
  work: Type.Array(WorkCountSchema, {
    description:
      "The amounts of work that wait for a member of staff, a manager or a provider. Kinds with a count of 0 are omitted.",
  }),
  incomplete: Type.Boolean({
    description: "True if a service was unavailable, so that some data is missing.",
  }),
});
export type Start = Static<typeof StartSchema>;
