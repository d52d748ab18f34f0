/**
 * Retires a building that is no longer managed with this system. All its residencies end, but managers can still read
 * its history.
 */

import type { Tx } from "#backbone";
import { checkVersion, ForbiddenError, NotFoundError } from "#backbone/basics";
import { isAdmin } from "#shared/actor";
import { BuildingRetiredError } from "#shared/domain/errors";
import { implement } from "#shared/domain/implement";
import { save } from "#shared/mongo/save";
import { NotRetiredError } from "../../errors.ts";
import { publishBuildingEvent } from "../../events.ts";
import { type BuildingDoc, viewBuilding } from "../../model.ts";
import { buildings, findManagedBuilding, units } from "../../repository.ts";
import { checkConfirmed, countAffected, loadOpenWork, vacateUnits } from "../affected.ts";

type Transaction = Tx<"residency">;

async function loadUnitsFilter(
  tx: Transaction,
  buildingId: string,
): Promise<{ unitId: { $in: string[] } }> {
  const unitDocs = await units(tx)
    .find({ buildingId }, { projection: { _id: 1 } })
    .toArray();
  return { unitId: { $in: unitDocs.map(({ _id }) => _id) } };
}

async function loadBuilding(
  tx: Transaction,
  id: string,
  ifMatch: number | undefined,
): Promise<BuildingDoc> {
  const building = await buildings(tx).findOne({ _id: id });
  if (!building) throw new NotFoundError("The building");
  checkVersion(building, ifMatch);
  return building;
}

export const previewBuildingRetirement = implement(
  "residency.previewBuildingRetirement",
  async ({ params, actor, call, store }) => {
    const { _id } = await findManagedBuilding(store.db, params.id, actor);
    const affected = await store.inTransaction(async (tx) =>
      countAffected(tx, await loadUnitsFilter(tx, _id)),
    );
    return { affected, ...(await loadOpenWork(call, actor, { buildingId: _id })) };
  },
);

export const retireBuilding = implement(
  "residency.retireBuilding",
  async ({ params, actor, ifMatch, store }) => {
    const { _id } = await findManagedBuilding(store.db, params.id, actor);
    return store.inTransaction(async (tx) => {
      const building = await loadBuilding(tx, _id, ifMatch);
      // A simultaneous request may have retired the building since this one was let through.
      if (building.retiredAt) throw new BuildingRetiredError();
      // Writes to all units, so that this transaction conflicts with anybody who joins a unit at the same moment.
      await units(tx).updateMany({ buildingId: _id }, { $inc: { entries: 1 } });
      const unitsFilter = await loadUnitsFilter(tx, _id);
      checkConfirmed(await countAffected(tx, unitsFilter), params.affected);
      const next = await save(tx, buildings, building, { retiredAt: tx.now });
      await vacateUnits(tx, unitsFilter, _id, actor.userId);
      publishBuildingEvent(tx, "building.retired", next, actor.userId);
      return viewBuilding(next);
    });
  },
);

export const restoreBuilding = implement(
  "residency.restoreBuilding",
  ({ params, actor, ifMatch, store }) => {
    if (!isAdmin(actor))
      throw new ForbiddenError("Only administrators can restore a building.");
    return store.inTransaction(async (tx) => {
      const building = await loadBuilding(tx, params.id, ifMatch);
      if (!building.retiredAt) throw new NotRetiredError("building");
      const next = await save(tx, buildings, building, { retiredAt: null });
      publishBuildingEvent(tx, "building.restored", next, actor.userId);
      return viewBuilding(next);
    });
  },
);
