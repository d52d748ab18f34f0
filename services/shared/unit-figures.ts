/**
 * The schema of a unit's area, fee share and balances. The billing service provides these figures, and the residency
 * service shows them in its list of units and residents.
 */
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
