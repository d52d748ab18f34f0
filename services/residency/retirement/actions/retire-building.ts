/** Retires a building that is no longer managed here. Everybody moves out; managers can still read its history. */

import type { Tx } from "#backbone";
import { checkVersion, ForbiddenError, NotFoundError } from "#backbone/basics";
import { isAdmin } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { save } from "#shared/mongo/save";
import { BuildingRetiredError, NotRetiredError } from "../../errors.ts";
import { publishBuildingStep } from "../../events.ts";
import { type BuildingDoc, viewBuilding } from "../../model.ts";
import { buildings, findManagedBuilding, units } from "../../repository.ts";
import { affectedBy, checkConfirmed, clear, openTickets } from "../affected.ts";

type Transaction = Tx<"residency">;

async function unitsIn(
  tx: Transaction,
  buildingId: string,
): Promise<{ unitId: { $in: string[] } }> {
  const found = await units(tx)
    .find({ buildingId }, { projection: { _id: 1 } })
    .toArray();
  return { unitId: { $in: found.map(({ _id }) => _id) } };
}

async function read(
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
      affectedBy(tx, await unitsIn(tx, _id)),
    );
    return { affected, openTickets: await openTickets(call, { buildingId: _id }) };
  },
);

export const retireBuilding = implement(
  "residency.retireBuilding",
  async ({ params, actor, ifMatch, store }) => {
    const { _id } = await findManagedBuilding(store.db, params.id, actor);
    return store.inTransaction(async (tx) => {
      const building = await read(tx, _id, ifMatch);
      if (building.retiredAt) throw new BuildingRetiredError();
      // This write makes the transaction conflict with somebody moving in at the same moment.
      await units(tx).updateMany({ buildingId: _id }, { $inc: { entries: 1 } });
      const found = await unitsIn(tx, _id);
      checkConfirmed(await affectedBy(tx, found), params.affected);
      const next = await save(tx, buildings, building, { retiredAt: tx.now });
      await clear(tx, found, _id, actor.userId);
      publishBuildingStep(tx, "building.retired", next, actor.userId);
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
      const building = await read(tx, params.id, ifMatch);
      if (!building.retiredAt) throw new NotRetiredError("building");
      const next = await save(tx, buildings, building, { retiredAt: null });
      publishBuildingStep(tx, "building.restored", next, actor.userId);
      return viewBuilding(next);
    });
  },
);
