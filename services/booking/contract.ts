import Type from "typebox";
import { pageOf, pagingParams, syncParams } from "#backbone/contracts";
import { listHoldingsAction } from "#shared/access/holdings-contract";
import {
  type ActionsOf,
  action,
  defineContract,
  type EventsOf,
  event,
} from "#shared/contract";
import { NAME_EVENTS } from "#shared/directory/events";
import {
  byId,
  command,
  creation,
  described,
  exportPerson,
  Id,
  nullable,
  Time,
  text,
} from "#shared/fields";
import { listPaymentUses } from "#shared/payment-use";
import { FeedSchema, feedActions } from "./feeds/contract.ts";
import { pictureActions } from "./pictures/contract.ts";
import {
  AffectedSchema,
  AvailabilitySchema,
  BookingSchema,
  BookingStatusSchema,
  BookingTime,
  CancellationSchema,
  KindSchema,
  NextBookingSchema,
  RangeBoundary,
  ResidentIdParam,
  ResourceSchema,
  ResourceStatusSchema,
  rules,
  UnitSchema,
  UsageSchema,
} from "./schemas.ts";
import { seriesActions } from "./series/contract.ts";
import { bookingStates, waitingStates } from "./states.ts";
import { WaitingSchema, waitingActions } from "./waiting/contract.ts";

export { NextBookingSchema, UsageSchema };

const Reason = text(500);
const version = Type.Integer({ description: "The booking's version after the change." });
const isBulk = Type.Optional(
  Type.Boolean({
    description:
      "True if the change is part of a larger one, such as the cancellation of a whole series.",
  }),
);
const bookingFields = {
  bookingId: Id,
  resourceId: Id,
  resourceName: Type.String(),
  buildingId: Id,
};
/** The id of the user whose booking it is, or null if they have deleted their user account. */
const userId = nullable(Id);
const actorId = Type.String({
  description:
    "The id of the user who made the change, or `system:booking` for an automatic change.",
});
const span = { startsAt: Time, endsAt: Time };
const { name, kind, unit, openingHours } = rules;
const optionalRules = Type.Partial(Type.Object(rules)).properties;

export const booking = defineContract({
  service: "booking",
  summary: "Bookable rooms, courts, desks and other resources of a building.",
  processing: {
    purpose: "Residents share rooms and courts.",
    afterDeletion: "The times of their bookings, without a link to the person.",
    expires: {
      claims: {
        what: "booked times",
        period: "1 day after their end; the booking itself is kept",
      },
    },
  },
  schemas: {
    Resource: ResourceSchema,
    Booking: BookingSchema,
    Availability: AvailabilitySchema,
    CancellationPreview: CancellationSchema,
    Waiting: WaitingSchema,
  },
  events: {
    "resource.updated": event({
      resourceId: Id,
      buildingId: Id,
      name: Type.String(),
      kind: KindSchema,
      description: Type.String(),
      status: ResourceStatusSchema,
      hourlyPrice: nullable(
        Type.Integer({
          description:
            "The price per hour in minor units and including tax, or null if the resource is not booked by the hour.",
        }),
      ),
      unit: UnitSchema,
      price: Type.Integer({
        description:
          "The price per hour, half-day or day (see `unit`), in minor units and including tax.",
      }),
      currency: Type.String(),
      version: Type.Integer({
        description: "The resource's version. It is 1 for a new resource.",
      }),
    }),
    "booking.created": event({
      ...bookingFields,
      userId: Id,
      from: Time,
      to: Time,
      amount: Type.Integer(),
      currency: Type.String(),
      status: BookingStatusSchema,
      holdExpiresAt: nullable(Time),
      bookedBy: Type.Optional(
        described(Id, "The member of staff who booked it for the resident."),
      ),
      seriesId: Type.Optional(
        described(
          Id,
          "The id of the series that the booking belongs to. One `booking_series.created` event covers all bookings of the series.",
        ),
      ),
      version,
    }),
    "booking_series.created": event({
      seriesId: Id,
      resourceId: Id,
      resourceName: Type.String(),
      buildingId: Id,
      userId: Id,
      status: BookingStatusSchema,
      from: Time,
      to: Time,
      lastFrom: Time,
      count: Type.Integer({ description: "The number of bookings that were created." }),
    }),
    /** A time has become free, and is reserved until `offeredUntil` for a person on the waiting list. */
    "booking.offered": event({
      waitingId: Id,
      resourceId: Id,
      resourceName: Type.String(),
      buildingId: Id,
      userId: Id,
      from: Time,
      to: Time,
      offeredUntil: Time,
    }),
    /**
     * Published for every change of a booking's status, in addition to more specific events such as
     * `booking.cancelled`.
     */
    "booking.status_changed": event(
      {
        ...bookingFields,
        userId,
        ...span,
        from: BookingStatusSchema,
        to: BookingStatusSchema,
        reason: nullable(Type.String()),
        refund: Type.Optional(
          Type.Object(
            { amount: Type.Integer(), currency: Type.String() },
            {
              description:
                "The refund for a paid booking that was rejected or has expired, in minor units and including tax.",
            },
          ),
        ),
        isBulk,
        actorId,
        version,
      },
      { personal: { of: "userId", blank: { reason: null } } },
    ),
    "booking.cancelled": event(
      {
        ...bookingFields,
        userId,
        ...span,
        reason: nullable(Type.String()),
        refundAmount: Type.Integer({
          description:
            "The refund in minor units and including tax, according to the cancellation policy.",
        }),
        currency: Type.String(),
        isBulk,
        actorId,
        version,
      },
      { personal: { of: "userId", blank: { reason: null } } },
    ),
    /**
     * Asks billing to refund a payment in full, for example because the booking was rejected or the payment came too
     * late. Cancellations don't use this event, because `booking.cancelled` contains their refund.
     */
    "booking.refund_due": event({
      ...bookingFields,
      userId,
      paymentId: Id,
      amount: Type.Integer({
        description: "The amount to refund, in minor units and including tax.",
      }),
      currency: Type.String(),
      reason: Type.String(),
      isLate: Type.Optional(
        Type.Boolean({
          description:
            "True if the payment arrived when the booking was not waiting for it any more.",
        }),
      ),
    }),
    /** A manager has closed the resource for the booking's time, and has chosen to keep the booking. */
    "booking.kept": event(
      {
        ...bookingFields,
        userId,
        ...span,
        status: BookingStatusSchema,
        reason: nullable(Type.String()),
        isBulk,
        actorId,
        version,
      },
      { personal: { of: "userId", blank: { reason: null } } },
    ),
    /** The resource was closed at the booking's time, and a manager has opened it again. */
    "booking.reopened": event({
      ...bookingFields,
      userId,
      ...span,
      status: BookingStatusSchema,
      isBulk,
      actorId,
      version,
    }),
    /** An upgrade has cancelled the future bookings of somebody who had been removed from the staff. */
    "booking.leftovers_cancelled": event({
      userId: Id,
      buildingId: Id,
      count: Type.Integer(),
    }),
    "booking.checked_in": event({ ...bookingFields, userId, at: Time, version }),
    "booking.moved": event({
      ...bookingFields,
      userId,
      from: Time,
      to: Time,
      previousFrom: Time,
      previousTo: Time,
      stillAwaitsApproval: Type.Optional(
        Type.Boolean({
          description:
            "True if the booking was already waiting for approval before the move.",
        }),
      ),
      actorId,
      version,
    }),
  },
  whilePaused:
    "Paid bookings are not confirmed, and people who have left keep their bookings.",
  consumes: [
    "payment.succeeded",
    "payment.failed",
    "payment.disputed",
    "refund.issued",
    "resident.unverified",
    "user.role_changed",
    "saga.resumed",
    "saga.compensated",
    "user.deleted",
    ...NAME_EVENTS,
  ],
  states: { "a booking": bookingStates, "a place on a waiting list": waitingStates },
  actions: {
    ...seriesActions,
    ...waitingActions,
    ...feedActions,
    ...pictureActions,
    createResource: action({
      summary: "Add a resource to a building",
      access: "manager",
      params: { id: Id, ...optionalRules, name, kind, unit, openingHours },
      result: ResourceSchema,
      rest: creation("/buildings/{id}/resources", "/resources/{id}"),
    }),
    listResources: action({
      summary: "List the resources of a building in which the caller lives or works",
      access: "user",
      params: { id: Id, kind: Type.Optional(KindSchema), ...pagingParams },
      result: pageOf(ResourceSchema),
      rest: { method: "GET", path: "/buildings/{id}/resources" },
    }),
    getResource: action({
      summary: "Show a resource with its rules",
      access: "user",
      params: byId,
      result: ResourceSchema,
      rest: { method: "GET", path: "/resources/{id}" },
    }),
    updateResource: action({
      summary:
        "Change a resource. If that affects existing bookings, the request is rejected with a list of them. Repeat it with `affected` to decide what happens to them",
      access: "manager",
      params: {
        id: Id,
        ...optionalRules,
        description: Type.Optional(nullable(rules.description)),
        status: Type.Optional(ResourceStatusSchema),
        affected: Type.Optional(AffectedSchema),
        reason: Type.Optional(Reason),
      },
      result: ResourceSchema,
      rest: { method: "PATCH", path: "/resources/{id}" },
    }),
    availability: action({
      summary:
        "List the slots of up to 31 days with their free places, or the reason why they can't be booked. Default: the next 7 days",
      access: "user",
      params: {
        id: Id,
        from: Type.Optional(RangeBoundary),
        to: Type.Optional(RangeBoundary),
        movedBookingId: Type.Optional(
          described(
            Id,
            "The id of a booking that is to be moved. Its time and its part of the quota count as free, so the response shows where it can be moved.",
          ),
        ),
      },
      result: AvailabilitySchema,
      rest: { method: "GET", path: "/resources/{id}/availability" },
    }),
    create: action({
      summary:
        "Book a resource. Bookings with a price are held for 15 minutes until they are paid",
      access: "user",
      params: {
        resourceId: Id,
        from: BookingTime,
        to: BookingTime,
        userId: ResidentIdParam,
      },
      result: BookingSchema,
      rest: creation("/bookings", "/bookings/{id}"),
    }),
    list: action({
      summary:
        "List the caller's bookings; staff also see those of their buildings. `from` and `to` select bookings that overlap the period",
      access: "user",
      params: {
        buildingId: Type.Optional(Id),
        resourceId: Type.Optional(Id),
        status: Type.Optional(BookingStatusSchema),
        statuses: Type.Optional(
          Type.Array(BookingStatusSchema, {
            minItems: 1,
            maxItems: 9,
            description: "Lists only bookings that have one of these statuses.",
          }),
        ),
        from: Type.Optional(Time),
        to: Type.Optional(Time),
        upcoming: Type.Optional(
          Type.Boolean({
            description:
              "If true, lists only bookings that end in the future, earliest start first. With `updatedSince`, the bookings are ordered by their last change instead.",
          }),
        ),
        ...syncParams,
        ...pagingParams,
      },
      result: pageOf(BookingSchema),
      rest: { method: "GET", path: "/bookings" },
    }),
    get: action({
      summary: "Show a booking",
      access: "user",
      params: byId,
      result: BookingSchema,
      rest: { method: "GET", path: "/bookings/{id}" },
    }),
    move: action({
      summary:
        "Move a booking to another time at the same price, under the rules for new bookings",
      access: "user",
      params: { id: Id, from: BookingTime, to: BookingTime },
      result: BookingSchema,
      rest: command("/bookings/{id}/move"),
    }),
    cancel: action({
      summary: "Cancel a booking; staff must give a reason",
      access: "user",
      worksWhenRetired: true,
      params: { id: Id, reason: Type.Optional(Reason) },
      result: BookingSchema,
      rest: command("/bookings/{id}/cancel"),
    }),
    finish: action({
      summary:
        "End a running booking now and free the rest of its time. The price stays the same",
      access: "user",
      params: byId,
      result: BookingSchema,
      rest: command("/bookings/{id}/finish"),
    }),
    cancellationPreview: action({
      summary: "Show the refund for cancelling now",
      access: "user",
      params: byId,
      result: CancellationSchema,
      rest: {
        method: "GET",
        path: "/bookings/{id}/cancellation-preview",
        problems: [409],
      },
    }),
    checkIn: action({
      summary: "Check in within the check-in window",
      access: "user",
      params: byId,
      result: BookingSchema,
      rest: command("/bookings/{id}/check-in"),
    }),
    approve: action({
      summary: "Approve a booking that waits for approval",
      access: "manager",
      params: byId,
      result: BookingSchema,
      rest: command("/bookings/{id}/approve"),
    }),
    reject: action({
      summary: "Reject a booking that waits for approval",
      access: "manager",
      worksWhenRetired: true,
      params: { id: Id, reason: Reason },
      result: BookingSchema,
      rest: command("/bookings/{id}/reject"),
    }),
    getIcs: action({
      summary: "Download a booking as a calendar file (RFC 5545)",
      access: "user",
      params: byId,
      result: Type.Object({ ics: Type.String() }),
      rest: {
        method: "GET",
        path: "/bookings/{id}.ics",
        file: { type: "text/calendar", field: "ics", name: "booking.ics" },
      },
    }),
    receipt: action({
      summary: "Return what was booked, for the invoice",
      access: "internal",
      params: byId,
      result: Type.Object({
        resourceName: Type.String(),
        from: Time,
        to: Time,
        status: Type.Optional(BookingStatusSchema),
      }),
    }),
    listPaymentUses,
    upcoming: action({
      summary: "Count the bookings of a building that are not over",
      access: "internal",
      params: { buildingId: Id },
      result: Type.Object({ bookings: Type.Integer() }),
    }),
    getNext: action({
      summary: "Return a person's running or next booking, unless it is still to be paid",
      access: "internal",
      params: { userId: Id },
      result: Type.Object({ booking: nullable(NextBookingSchema) }),
    }),
    getUsage: action({
      summary: "Sum up how the resources of a building are used in a period",
      access: "internal",
      params: { buildingId: Id, from: Time, to: Time },
      result: Type.Object({ items: UsageSchema }),
    }),
    listHoldings: listHoldingsAction,
    exportPerson: exportPerson({
      bookings: Type.Array(BookingSchema),
      waiting: Type.Array(WaitingSchema),
      calendarFeeds: Type.Array(FeedSchema),
    }),
  },
});

declare module "#shared/contract" {
  interface EventTypes extends EventsOf<typeof booking> {}
  interface ActionTypes extends ActionsOf<typeof booking> {}
}
