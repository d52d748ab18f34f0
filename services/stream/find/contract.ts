/** Declares the search box with which staff find flats, payers, invoices, tickets and texts. */
import Type, { type TProperties } from "typebox";
import { action } from "#shared/contract";
import { Id, line, nullable } from "#shared/fields";
import { FoundPayersSchema } from "../../billing/contract.ts";
import { FoundHouseholdsSchema } from "../../residency/contract.ts";
import { Hit } from "../../search/contract.ts";

const hitGroup = <P extends TProperties>(fields: P) =>
  Type.Object({ items: Type.Array(Type.Object(fields)), isMore: Type.Boolean() });

const FindResultSchema = Type.Object({
  households: FoundHouseholdsSchema,
  payers: FoundPayersSchema,
  invoices: hitGroup({
    id: Id,
    buildingId: Id,
    number: nullable(Type.String()),
    buyer: Type.Object({ name: Type.String() }),
    period: nullable(Type.Object({ from: Type.String(), to: Type.String() })),
    total: Type.Integer(),
    currency: Type.String(),
  }),
  tickets: hitGroup({
    id: Id,
    buildingId: Id,
    number: Type.Integer(),
    title: Type.String(),
    unitName: Type.String(),
    status: Type.String(),
    mergedInto: nullable(Type.Object({ id: Id, number: Type.Integer() })),
  }),
  texts: hitGroup(Hit.properties),
  exact: Type.Array(Id, {
    description:
      "The ids of the units, payers, invoices and tickets that match a whole name or number in the query. All other hits match only in part.",
  }),
  incomplete: Type.Boolean({
    description: "True if a service was unavailable, so that its hits are missing.",
  }),
});

export const findActions = {
  findAnything: action({
    summary:
      "Find units, people, payers, invoices, tickets and texts in all the caller's buildings, by a name, a number or words",
    access: "staff",
    params: { q: line(200) },
    result: FindResultSchema,
    rest: { method: "GET", path: "/find" },
  }),
};
