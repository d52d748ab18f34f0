/** The actions for a series: several bookings of one resource that repeat daily or weekly. */
import Type from "typebox";
import { action } from "#shared/contract";
import { byId, creation, Id, oneOf, text } from "#shared/fields";
import { BookingSchema, BookingTime, ResidentIdParam } from "../schemas.ts";

export const SeriesConflictSchema = Type.Object({
  from: Type.String({
    description: "The start of the unavailable date, in the building's time zone.",
  }),
  to: Type.String(),
  code: Type.String({
    description: "The error code that booking only this date would return.",
  }),
  detail: Type.String(),
});
const series = {
  id: Id,
  resourceId: Id,
  bookings: Type.Array(BookingSchema, {
    description:
      "The bookings of the series, ordered by date. Each can be moved or cancelled separately.",
  }),
};
const SeriesSchema = Type.Object(series);

export const seriesActions = {
  createSeries: action({
    summary:
      "Book a resource that costs nothing at the same time on several dates. If some dates are unavailable, nothing is booked and `conflicts` lists them with reasons; `skipConflicts` books the others",
    access: "user",
    params: {
      resourceId: Id,
      from: BookingTime,
      to: BookingTime,
      every: oneOf("day", "week"),
      interval: Type.Optional(
        Type.Integer({
          minimum: 1,
          maximum: 8,
          default: 1,
          description:
            "The number of days or weeks between two dates. For example, 2 with `every: week` books every second week.",
        }),
      ),
      count: Type.Integer({
        minimum: 2,
        maximum: 53,
        description: "Number of dates, including the first.",
      }),
      skipConflicts: Type.Optional(Type.Boolean()),
      userId: ResidentIdParam,
    },
    result: Type.Object({ ...series, skipped: Type.Array(SeriesConflictSchema) }),
    rest: creation("/booking-series", "/booking-series/{id}", { perMinute: 20 }),
  }),
  getSeries: action({
    summary: "List the bookings of a series",
    access: "user",
    params: byId,
    result: SeriesSchema,
    rest: { method: "GET", path: "/booking-series/{id}" },
  }),
  cancelSeries: action({
    summary: "Cancel the future bookings of a series; staff must give a reason",
    access: "user",
    worksWhenRetired: true,
    params: { id: Id, reason: Type.Optional(text(500)) },
    result: SeriesSchema,
    rest: { method: "POST", path: "/booking-series/{id}/cancel" },
  }),
  approveSeries: action({
    summary: "Approve all bookings of a series that wait for approval",
    access: "manager",
    params: byId,
    result: SeriesSchema,
    rest: { method: "POST", path: "/booking-series/{id}/approve" },
  }),
};
