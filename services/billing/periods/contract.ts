/** The part of billing's contract for closing the books. */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action } from "#shared/contract";
import { described, Id, nullable, resource } from "#shared/fields";
import { AccountNumbersSchema, Day } from "../invoicing/schemas.ts";

export const PeriodSchema = Type.Object({
  ...resource,
  buildingId: Id,
  from: nullable(described(Day, "Its first day. null: it covers all earlier days.")),
  until: described(Day, "Its last day."),
  accountNumbers: AccountNumbersSchema,
});

export const periodSchemas = { ClosedPeriod: PeriodSchema };

export const periodActions = {
  closePeriod: action({
    summary:
      "Close a building's books up to a day, for ever. What arrives later for these days is booked on the first open day",
    access: "manager",
    params: {
      id: Id,
      until: described(Day, "The last day to close. It must have ended."),
    },
    result: PeriodSchema,
    rest: { method: "POST", path: "/buildings/{id}/periods", status: 201 },
  }),
  listPeriods: action({
    summary: "The closed periods of a building, the latest first",
    access: "manager",
    params: { id: Id, ...pagingParams },
    result: pageOf(PeriodSchema),
    rest: { method: "GET", path: "/buildings/{id}/periods" },
  }),
};
