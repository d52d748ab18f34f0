/**
 * The schemas for a building's service hours (the hours in which its staff work) and its targets for handling tickets.
 */
import Type, { type Static } from "typebox";
import { BusinessHoursSchema } from "#shared/business-time";
import { Id, line, nullable, oneOf, patterned } from "#shared/fields";

const noExtraFields = { additionalProperties: false } as const;
const ClockTime = BusinessHoursSchema.properties.from;
const Day = Type.String({
  format: "date",
  description: "YYYY-MM-DD in the building's time zone.",
});

const SpecialDay = Type.Object(
  {
    date: Day,
    yearly: Type.Optional(
      Type.Boolean({ description: "Repeats every year on this day." }),
    ),
    hours: Type.Array(Type.Object({ from: ClockTime, to: ClockTime }, noExtraFields), {
      maxItems: 4,
      description:
        "The service hours of this day, which apply even on a public holiday. An empty list means closed.",
    }),
    note: Type.Optional(line(120)),
  },
  noExtraFields,
);
const Hours = Type.Number({
  minimum: 0.25,
  maximum: 1000,
  description: "A duration in service hours.",
});
const Target = Type.Object({ first_response: Hours, solution: Hours }, noExtraFields);
export const LevelSchema = Type.Object(
  {
    afterHours: Type.Number({
      minimum: 0,
      maximum: 1000,
      description:
        "The number of service hours after the deadline at which this level is notified.",
    }),
    to: oneOf("staff", "manager", "admin"),
  },
  noExtraFields,
);

export const serviceParams = {
  week: nullable(
    Type.Array(BusinessHoursSchema, {
      minItems: 1,
      maxItems: 21,
      description:
        "The service hours of each weekday, for example with a shorter Saturday. If it is null, the building's business hours apply.",
    }),
  ),
  holidays: nullable(
    Type.Object(
      {
        country: patterned(
          "^[A-Z]{2}$",
          "must be a country code of two capital letters, such as DE",
          { examples: ["DE"] },
        ),
        region: Type.Optional(
          patterned("^[A-Za-z0-9]{1,6}$", "must be a region of the country, such as BY", {
            description: "Second part of the ISO 3166-2 code.",
            examples: ["BY"],
          }),
        ),
      },
      {
        ...noExtraFields,
        description:
          "The country and region on whose public holidays there are no service hours.",
      },
    ),
  ),
  days: Type.Array(SpecialDay, {
    maxItems: 200,
    description: "Days that differ from the usual hours of their weekday.",
  }),
  targets: nullable(
    Type.Object(
      { urgent: Target, high: Target, normal: Target, low: Target },
      {
        ...noExtraFields,
        description:
          "The service hours allowed until the first response and until the solution, for each priority. If it is null, the defaults apply.",
      },
    ),
  ),
  escalation: Type.Array(LevelSchema, {
    maxItems: 5,
    description:
      "Who is notified while a ticket remains overdue, and when. If the list is empty, staff and managers are notified immediately.",
  }),
};
const ServiceSettingsSchema = Type.Object(serviceParams);
export type ServiceSettings = Static<typeof ServiceSettingsSchema>;

export const ServiceSchema = Type.Object({
  buildingId: Id,
  version: Type.Integer(),
  ...serviceParams,
  closedDays: Type.Array(Type.Object({ date: Day, name: Type.String() }), {
    description:
      "The days without service hours in the next twelve months. These are public holidays, and the closed days from `days`.",
  }),
});
