/** Declares the actions that correct a building's time zone. The caller must confirm the counts from a preview. */
import Type from "typebox";
import { action } from "#shared/contract";
import { closed, command, Id, TimeZone } from "#shared/fields";
import { BuildingSchema } from "../schemas.ts";

const count = (description: string) => Type.Integer({ minimum: 0, description });
const Affected = Type.Object({
  bookings: count(
    "The number of bookings that keep their local time, and therefore begin at another moment.",
  ),
  stays: count("The number of residencies with a planned first or last day."),
});
const LocalTime = (description: string) =>
  Type.String({ description, examples: ["2026-03-01T14:05"] });

export const timeZoneActions = {
  previewTimeZone: action({
    summary: "Show what is affected if the time zone of a building is corrected",
    access: "manager",
    params: { id: Id, timeZone: TimeZone },
    result: Type.Object({
      localTime: LocalTime("The current local time in the building's present time zone."),
      newLocalTime: LocalTime("The current local time in the new time zone."),
      affected: Affected,
      openTickets: count(
        "The number of open tickets whose due dates will be calculated again.",
      ),
    }),
    rest: { method: "GET", path: "/buildings/{id}/time-zone-preview" },
  }),
  changeTimeZone: action({
    summary:
      "Correct the time zone of a building. Opening hours, bookings and planned days keep their time on the clock; due dates of tickets are calculated again",
    access: "manager",
    params: {
      id: Id,
      timeZone: TimeZone,
      affected: Type.Optional(
        Type.Object(Type.Partial(Affected).properties, {
          ...closed,
          description: "The numbers from the preview. Required if anything is affected.",
        }),
      ),
    },
    result: BuildingSchema,
    rest: command("/buildings/{id}/time-zone"),
  }),
};
