/** Internal actions with which other services look up buildings and the names of units. */

import { DEFAULT_HOURS } from "#shared/business-time";
import { implement } from "#shared/domain/implement";
import { buildings, findBuilding, units } from "../../repository.ts";

export const addressOf = implement(
  "residency.addressOf",
  async ({ params: { buildingId }, store }) => {
    const { name, address, timeZone } = await findBuilding(store.db, buildingId);
    return { name, address, timeZone };
  },
);

export const buildingIds = implement("residency.buildingIds", async ({ store }) => ({
  ids: await buildings(store.db).distinct("_id"),
  retiredIds: await buildings(store.db).distinct("_id", { retiredAt: { $ne: null } }),
}));

export const findRetired = implement(
  "residency.findRetired",
  async ({ params: { placeIds }, store: { db } }) => {
    const unitsBuildingIds = await units(db).distinct("buildingId", {
      _id: { $in: placeIds },
    });
    const filter = {
      _id: { $in: [...placeIds, ...unitsBuildingIds] },
      retiredAt: { $ne: null },
    };
    return { buildingIds: await buildings(db).distinct("_id", filter) };
  },
);

export const buildingName = implement(
  "residency.buildingName",
  async ({ params, store }) => {
    const building = await buildings(store.db).findOne({ _id: params.id });
    return { name: building?.name ?? null };
  },
);

export const hoursOf = implement(
  "residency.hoursOf",
  async ({ params: { buildingId }, store }) => {
    const { timeZone, businessHours = DEFAULT_HOURS } = await findBuilding(
      store.db,
      buildingId,
    );
    return { timeZone, businessHours };
  },
);

const nameFindOptions = { projection: { name: 1, version: 1 } };

export const placeNames = implement(
  "residency.placeNames",
  async ({ params, store: { db } }) => {
    const { unitIds = [], buildingIds = [] } = params;
    const [unitDocs, buildingDocs] = await Promise.all([
      unitIds.length === 0
        ? []
        : units(db)
            .find({ _id: { $in: unitIds } }, nameFindOptions)
            .toArray(),
      buildingIds.length === 0
        ? []
        : buildings(db)
            .find({ _id: { $in: buildingIds } }, nameFindOptions)
            .toArray(),
    ]);
    return {
      names: [...unitDocs, ...buildingDocs].map(({ _id: id, name, version }) => ({
        id,
        name,
        version,
      })),
    };
  },
);
