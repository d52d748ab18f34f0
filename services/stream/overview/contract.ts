/** Declares the managers' overview, which gathers the figures of their buildings from other services. */
import Type from "typebox";
import { action } from "#shared/contract";
import { described, Id, nullable, Time, TimeZone } from "#shared/fields";
import { MoneyOverviewSchema } from "../../billing/contract.ts";
import { UsageSchema } from "../../booking/contract.ts";
import { ActiveCountsSchema, ActivitySchema } from "../../tickets/contract.ts";

const Day = Type.String({ format: "date" });
const OverdueSchema = Type.Object({
  id: Id,
  title: Type.String(),
  unitName: Type.String(),
  dueAt: Time,
});

const OverviewSchema = Type.Object({
  buildingId: Id,
  activity: Type.Optional(
    Type.Object(
      {
        weeks: Type.Array(Type.Object({ from: Day, to: Day })),
        tickets: nullable(ActivitySchema),
        overdue: nullable(
          Type.Array(OverdueSchema, {
            description: "The five tickets that have been overdue longest.",
          }),
        ),
        rooms: nullable(UsageSchema),
      },
      {
        description:
          "The activity of the last eight weeks. A field is null if its service is unavailable.",
      },
    ),
  ),
  money: nullable(
    described(
      MoneyOverviewSchema,
      "The building's finances, or null if billing is unavailable.",
    ),
  ),
  tickets: nullable(
    described(
      ActiveCountsSchema,
      "Counts of the tickets that are open or in progress, or null if the ticket service is unavailable.",
    ),
  ),
});

export const overviewActions = {
  overview: action({
    summary:
      "Summarise the finances, tickets and resource bookings of buildings that the caller manages",
    access: "manager",
    params: {
      buildingIds: Type.Array(Id, { minItems: 1, maxItems: 50, uniqueItems: true }),
      timeZone: Type.Optional(
        described(
          TimeZone,
          "If set, the response includes the `activity` of the last eight weeks. Each week begins on Monday in this time zone.",
        ),
      ),
    },
    result: Type.Object({ items: Type.Array(OverviewSchema) }),
    rest: { method: "GET", path: "/overview" },
  }),
};
