/** What staff find with one field. */
import Type, { type TProperties } from "typebox";
import { Id, nullable } from "#shared/fields";
import { FoundPayersSchema } from "../billing/contract.ts";
import { FoundHouseholdsSchema } from "../residency/contract.ts";
import { Hit } from "../search/contract.ts";

const some = <P extends TProperties>(fields: P) =>
  Type.Object({ items: Type.Array(Type.Object(fields)), isMore: Type.Boolean() });

export const FoundSchema = Type.Object({
  households: FoundHouseholdsSchema,
  payers: FoundPayersSchema,
  invoices: some({
    id: Id,
    buildingId: Id,
    number: nullable(Type.String()),
    buyer: Type.Object({ name: Type.String() }),
    period: nullable(Type.Object({ from: Type.String(), to: Type.String() })),
    total: Type.Integer(),
    currency: Type.String(),
  }),
  tickets: some({
    id: Id,
    buildingId: Id,
    number: Type.Integer(),
    title: Type.String(),
    unitName: Type.String(),
    status: Type.String(),
    mergedInto: nullable(Type.Object({ id: Id, number: Type.Integer() })),
  }),
  texts: some(Hit.properties),
  exact: Type.Array(Id, {
    description:
      "The flats, payers, invoices and tickets that a whole name or number fits. The other hits only resemble it.",
  }),
  incomplete: Type.Boolean({
    description: "A service was unavailable, so its part is empty.",
  }),
});
