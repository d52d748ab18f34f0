/** billing knows these figures of a unit, and residency lists them with its people. */
import Type, { type Static } from "typebox";
import { nullable } from "#shared/fields";

export const UnitFiguresSchema = Type.Object({
  area: nullable(Type.Integer({ description: "In hundredths of a square metre." })),
  feeShare: nullable(
    Type.Integer({ description: "In basis points, if fees have shares of their own." }),
  ),
  balances: Type.Array(
    Type.Object({
      currency: Type.String(),
      balance: Type.Integer({ description: "What is open, less credit." }),
      overdue: Type.Integer(),
    }),
    {
      description:
        "A payer's credit, and debts that name no unit, count for the first of the payer's units.",
    },
  ),
});
export type UnitFigures = Static<typeof UnitFiguresSchema>;
