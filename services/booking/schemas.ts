/** The schemas of the booking service's requests and responses. */
import Type, { type Static } from "typebox";
import {
  closed,
  described,
  Id,
  line,
  nullable,
  oneOf,
  PersonName,
  patterned,
  ReasonText,
  resource,
  Time,
  text,
} from "#shared/fields";

/**
 * Opening times, slot lengths and buffers are multiples of this many minutes, because bookings reserve time in steps of
 * this length.
 */
export const GRID_MINUTES = 5;

export const KindSchema = oneOf("room", "court", "desk", "workspace", "other");
export const UnitSchema = oneOf("hour", "half_day", "day");
export const ResourceStatusSchema = oneOf("active", "inactive");
export const BookingStatusSchema = oneOf(
  "pending_payment",
  "pending_approval",
  "confirmed",
  "checked_in",
  "completed",
  "cancelled",
  "rejected",
  "expired",
  "no_show",
);

const DATE_PATTERN = "\\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\\d|3[01])";
const TIME_PATTERN =
  "T([01]\\d|2[0-3]):[0-5]\\d(:[0-5]\\d(\\.\\d{1,3})?)?(Z|[+-]([01]\\d|2[0-3]):[0-5]\\d)?";
/** The start or end of a booking in a request, in ISO 8601 format with an optional offset. */
export const BookingTime = patterned(
  `^${DATE_PATTERN}${TIME_PATTERN}$`,
  "must be a date and time, such as 2026-01-31T18:00",
  {
    examples: ["2026-01-31T18:00"],
    description: "A date and time. Without an offset, it is in the building's time zone.",
  },
);
export const RangeBoundary = patterned(
  `^${DATE_PATTERN}(${TIME_PATTERN})?$`,
  "must be a date or a date and time, such as 2026-01-31 or 2026-01-31T18:00",
  {
    examples: ["2026-01-31"],
    description: "Date and time, or a whole day in the building's time zone.",
  },
);

export const ResidentIdParam = Type.Optional(
  described(
    Id,
    "The id of the resident for whom a member of staff books. Omit it to book for yourself.",
  ),
);

const ClockTime = patterned(
  "^([01][0-9]|2[0-3]):[0-5][05]$|^24:00$",
  "must be a time from 00:00 to 24:00 in steps of five minutes, such as 08:00",
  {
    examples: ["08:00"],
    description:
      "HH:MM in the building's time zone, in steps of five minutes, up to 24:00.",
  },
);
const span = {
  from: ClockTime,
  to: described(
    ClockTime,
    "The closing time as HH:MM. If it is earlier than `from`, it is on the next day, as in 22:00 to 02:00.",
  ),
};
const Day = Type.String({
  format: "date",
  description: "YYYY-MM-DD in the building's time zone.",
});

const OpeningSchema = Type.Object(
  {
    days: Type.Array(Type.Integer({ minimum: 1, maximum: 7 }), {
      minItems: 1,
      maxItems: 7,
      uniqueItems: true,
      description: "The days of the week, from 1 (Monday) to 7 (Sunday).",
    }),
    ...span,
  },
  closed,
);
const ExceptionSchema = Type.Object(
  {
    date: Day,
    hours: Type.Array(Type.Object(span, closed), {
      maxItems: 10,
      description:
        "The opening hours that replace the usual hours on this date. An empty list closes the resource all day. Hours that began on the previous evening end at midnight.",
    }),
    note: Type.Optional(line(120)),
  },
  closed,
);
const CheckInSchema = Type.Object(
  {
    opensMinutesBefore: Type.Integer({ minimum: 0, maximum: 1_440 }),
    closesMinutesAfter: Type.Integer({ minimum: 1, maximum: 1_440 }),
  },
  closed,
);
export const TierSchema = Type.Object(
  {
    hoursBefore: Type.Integer({
      minimum: 0,
      maximum: 2_160,
      description:
        "The tier applies to a cancellation at least this many hours before the start.",
    }),
    refundPercent: Type.Integer({ minimum: 0, maximum: 100 }),
  },
  closed,
);
const CurrencySchema = Type.String({
  minLength: 3,
  maxLength: 3,
  format: "currency",
  examples: ["EUR"],
  description:
    "The ISO 4217 code of a currency. The codes for metals, funds and tests are not allowed.",
});
const minutes = (maximum: number, description: string) =>
  Type.Integer({ minimum: 0, maximum, description });
const gridMinutes = (maximum: number, description: string) =>
  Type.Integer({ minimum: 0, maximum, multipleOf: GRID_MINUTES, description });

/** The rules of a resource, set by a manager. */
export const rules = {
  name: line(120),
  kind: KindSchema,
  unit: described(UnitSchema, "The unit in which the resource is booked and priced."),
  description: text(2_000),
  openingHours: Type.Array(OpeningSchema, { minItems: 1, maxItems: 21 }),
  exceptions: Type.Array(ExceptionSchema, { maxItems: 400 }),
  slotMinutes: Type.Integer({
    minimum: GRID_MINUTES,
    maximum: 1_440,
    multipleOf: GRID_MINUTES,
    description:
      "The length of a slot in minutes, if the resource is booked by the hour. Bookings start and end at multiples of this length, counted from the opening time.",
  }),
  halfDayAt: described(ClockTime, "When one half-day ends and the next begins."),
  minSlots: Type.Integer({
    minimum: 1,
    maximum: 500,
    description:
      "The minimum length of a booking, as a number of slots, half-days or days.",
  }),
  maxSlots: Type.Integer({ minimum: 1, maximum: 500 }),
  noticeMinutes: minutes(
    43_200,
    "How many minutes before its start a booking must be made at the latest.",
  ),
  daysAhead: Type.Integer({
    minimum: 0,
    maximum: 400,
    description: "How many calendar days ahead a booking can be.",
  }),
  bufferBeforeMinutes: gridMinutes(720, "Time kept free before every booking."),
  bufferAfterMinutes: gridMinutes(720, "Time kept free after every booking."),
  capacity: Type.Integer({
    minimum: 1,
    maximum: 500,
    description: "How many bookings the resource can have at the same time.",
  }),
  price: Type.Integer({
    minimum: 0,
    maximum: 100_000_000,
    description:
      "The price per hour, half-day or day (see `unit`), in minor units and including tax.",
  }),
  currency: CurrencySchema,
  needsApproval: Type.Boolean({ description: "A manager must approve each booking." }),
  quotaPerWeek: nullable(
    Type.Integer({
      minimum: 1,
      maximum: 100,
      description:
        "The maximum number of bookings per week for one resident or household.",
    }),
  ),
  quotaPer: described(
    oneOf("resident", "household"),
    "Whether the quota applies to each resident or to everybody in the unit together.",
  ),
  checkIn: nullable(CheckInSchema),
  cancellation: Type.Array(TierSchema, {
    maxItems: 10,
    description:
      "The cancellation policy. Of the tiers whose `hoursBefore` a cancellation meets, the one with the most hours determines the refund. If it meets none, nothing is refunded. An earlier cancellation must not get less than a later one.",
  }),
};

const SlotReasonSchema = oneOf(
  "past",
  "inactive",
  "too_soon",
  "too_far_ahead",
  "taken",
  "buffer",
  "quota",
  "too_short",
);
export type SlotReason = Static<typeof SlotReasonSchema>;

export const AvailabilitySchema = Type.Object({
  resourceId: Id,
  timeZone: Type.String(),
  days: Type.Array(
    Type.Object({
      date: Day,
      closed: nullable(
        Type.Object(
          { reason: oneOf("weekly", "exception"), note: nullable(Type.String()) },
          {
            description:
              "Why the resource is closed all day: its weekly opening hours, or an exception for this date.",
          },
        ),
      ),
      slots: Type.Array(
        Type.Object({
          from: Time,
          to: Time,
          free: Type.Integer({
            description: "The number of further bookings that fit into the slot.",
          }),
          reason: nullable(SlotReasonSchema),
        }),
      ),
    }),
  ),
});

export const CancellationSchema = Type.Object({
  refundPercent: Type.Integer(),
  refundAmount: Type.Integer({
    description:
      "The refund in minor units and including tax. It is 0 if nothing was paid.",
  }),
  currency: Type.String(),
  until: nullable(described(Time, "The refund decreases after this time.")),
});

export const UsageSchema = Type.Array(
  Type.Object({
    resourceId: Id,
    name: Type.String(),
    bookings: Type.Integer({
      description: "The number of bookings that are confirmed, checked in or completed.",
    }),
    minutes: Type.Integer({ description: "The booked minutes within the period." }),
    share: Type.Optional(
      Type.Number({
        description:
          "The booked part of the resource's opening hours, from 0 to 1, calculated with its current hours and capacity. Absent if the resource was never open in the period.",
      }),
    ),
  }),
);

export const NextBookingSchema = Type.Object({
  id: Id,
  buildingId: Id,
  resourceName: Type.String(),
  from: Time,
  to: Time,
  status: BookingStatusSchema,
});

/**
 * A manager's choice for the bookings that don't fit a changed resource: keep them, or cancel them with a full refund.
 */
export const AffectedSchema = oneOf("keep", "cancel");

export const ResourceSchema = Type.Object({
  ...resource,
  buildingId: Id,
  timeZone: Type.String({ description: "The building's time zone." }),
  status: ResourceStatusSchema,
  ...rules,
  description: Type.String(),
  pictureUrl: Type.Optional(
    Type.String({
      description:
        "The path on this server from which the resource's picture can be downloaded. It works for 15 minutes, without an access token.",
    }),
  ),
});

export const BookingSchema = Type.Object({
  ...resource,
  resourceId: Id,
  resourceName: Type.String(),
  buildingId: Id,
  buildingName: Type.String(),
  userId: nullable(Id),
  userName: PersonName,
  unitId: nullable(Id),
  unitName: nullable(Type.String()),
  bookedBy: nullable(
    described(Id, "The member of staff who booked it for the resident."),
  ),
  bookedByName: nullable(PersonName),
  seriesId: nullable(Id),
  from: Time,
  to: Time,
  bookedTo: nullable(
    described(Time, "The originally booked end, if the booking was finished early."),
  ),
  status: BookingStatusSchema,
  reason: nullable(
    Type.String({ description: "Reason given for the last change of status." }),
  ),
  reasonText: ReasonText,
  amount: Type.Integer({
    description: "The booking's price in minor units and including tax.",
  }),
  currency: Type.String(),
  holdExpiresAt: nullable(Time),
  checkInOpensAt: nullable(Time),
  checkInClosesAt: nullable(
    described(
      Time,
      "The end of the check-in window. Without a check-in by then, the booked time becomes free again.",
    ),
  ),
  cancellation: Type.Array(TierSchema, {
    description: "The cancellation policy at the time of booking.",
  }),
  refundAmount: nullable(
    Type.Integer({
      description:
        "The refund for the cancellation in minor units and including tax. Null unless the booking is cancelled.",
    }),
  ),
  paymentId: nullable(Id),
  dispute: nullable(
    described(
      oneOf("opened", "won", "lost"),
      "The status of the dispute, if the payer's bank has disputed the payment.",
    ),
  ),
  refundedAmount: Type.Integer({
    description:
      "The amount that has been refunded to the payer, in minor units and including tax.",
  }),
});
