/** What billing adds to the manager's list of units. */
import Type from "typebox";
import { action } from "#shared/contract";
import { Id } from "#shared/fields";
import { UnitFiguresSchema } from "#shared/unit-figures";

export const unitFigureActions = {
  listUnitFigures: action({
    summary: "Return the balances, areas and fee shares of a building's units",
    access: "internal",
    params: {
      buildingId: Id,
      unitIds: Type.Array(Id, { maxItems: 500 }),
      inOrder: Type.Array(Type.String({ maxLength: 36 }), {
        maxItems: 100_000,
        description: "All active units, in the order of their names.",
      }),
    },
    result: Type.Object({
      units: Type.Array(UnitFiguresSchema, { description: "In the order of `unitIds`." }),
    }),
  }),
};
