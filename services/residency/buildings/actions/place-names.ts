import { implement } from "#shared/domain/implement";
import { buildings, units } from "../../repository.ts";

const options = { projection: { name: 1, version: 1 } };

export const placeNames = implement(
  "residency.placeNames",
  async ({ params, store: { db } }) => {
    const { unitIds = [], buildingIds = [] } = params;
    const [someUnits, someBuildings] = await Promise.all([
      unitIds.length === 0
        ? []
        : units(db)
            .find({ _id: { $in: unitIds } }, options)
            .toArray(),
      buildingIds.length === 0
        ? []
        : buildings(db)
            .find({ _id: { $in: buildingIds } }, options)
            .toArray(),
    ]);
    return {
      names: [...someUnits, ...someBuildings].map(({ _id: id, name, version }) => ({
        id,
        name,
        version,
      })),
    };
  },
);
