/**
 * The schemas of the summaries that an app shows first. They contain only a few fields of each object, and the app
 * reads the rest from the object's own route.
 */

import Type, { type Static } from "typebox";
import { described, Id, nullable, oneOf, Time } from "#shared/fields";
import { CoverUrl } from "#shared/files/file-links";
import { MoneyOverviewSchema } from "../../billing/contract.ts";
import { NextBookingSchema, UsageSchema } from "../../booking/contract.ts";
import {
  ActivitySchema,
  CategorySchema,
  IncidentSchema,
  TicketSchema,
} from "../../tickets/contract.ts";

export const UnreadSchema = Type.Object({
  notifications: Type.Integer(),
  messages: Type.Integer(),
  conversations: Type.Integer(),
});

const AwaitingSchema = Type.Object({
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
  until: nullable(described(Time, "When it is due, or lapses.")),
  toPay: nullable(Type.Object({ amount: Type.Integer(), currency: Type.String() })),
  isPaid: Type.Optional(
    Type.Boolean({
      description: "true: the payment has arrived, and only the confirmation is missing.",
    }),
  ),
});
export type Awaiting = Static<typeof AwaitingSchema>;

const WorkSchema = Type.Object({
  kind: oneOf(
    "urgent_tickets",
    "overdue_tickets",
    "unassigned_tickets",
    "claims",
    "moderation_cases",
    "bookings",
    "transfers",
    "requests",
    "jobs",
  ),
  buildingId: nullable(described(Id, "null: counted across buildings.")),
  count: Type.Integer(),
  isMore: Type.Boolean({ description: "There may be more than were counted." }),
});
export type Work = Static<typeof WorkSchema>;

const Day = Type.String({ format: "date" });
const OverdueSchema = Type.Object({
  id: Id,
  title: Type.String(),
  unitName: Type.String(),
  dueAt: Time,
});

export const OverviewSchema = Type.Object({
  buildingId: Id,
  activity: Type.Optional(
    Type.Object(
      {
        weeks: Type.Array(Type.Object({ from: Day, to: Day })),
        tickets: nullable(ActivitySchema),
        overdue: nullable(Type.Array(OverdueSchema, { description: "The five oldest." })),
        rooms: nullable(UsageSchema),
      },
      { description: "A part is null if its service is unavailable." },
    ),
  ),
  money: nullable(described(MoneyOverviewSchema, "null: the service is unavailable.")),
  tickets: nullable(
    Type.Object(
      {
        open: Type.Integer(),
        overdue: Type.Integer(),
        unassigned: Type.Integer(),
        urgent: Type.Integer(),
      },
      {
        description:
          "Of those that are open or in progress. null: the service is unavailable.",
      },
    ),
  ),
});

const unitNameFields = { buildingName: Type.String(), unitName: Type.String() };

export const StartSchema = Type.Object({
  unread: nullable(UnreadSchema),
  posts: Type.Array(
    Type.Object({
      id: Id,
      kind: oneOf("post", "announcement", "emergency"),
      title: Type.String(),
      authorName: Type.String(),
      pinned: Type.Boolean(),
      publishedAt: Time,
      coverUrl: CoverUrl,
    }),
    { description: "The first of the caller's feed." },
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
      coverUrl: CoverUrl,
    }),
    { description: "The newest that the caller has reported and that have not ended." },
  ),
  incidents: Type.Optional(
    Type.Array(
      Type.Pick(IncidentSchema, ["id", "buildingId", "title", "text", "expectedEndAt"]),
      {
        description: "The open incidents that affect the caller's homes.",
      },
    ),
  ),
  awaiting: Type.Array(AwaitingSchema, {
    description: "What the caller has to pay, answer or accept.",
  }),
  nextBooking: Type.Optional(
    described(
      NextBookingSchema,
      "The caller's running or next one. Unpaid ones are in `awaiting`.",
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
    { description: "The caller's residencies that have not begun." },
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
  work: Type.Array(WorkSchema, {
    description: "For staff, managers and providers. Kinds without work are omitted.",
  }),
  incomplete: Type.Boolean({ description: "A service was unavailable." }),
});
export type Start = Static<typeof StartSchema>;
