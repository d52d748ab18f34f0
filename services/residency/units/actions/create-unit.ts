import { newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { unitKey } from "#shared/text/name-key";
import { publishUnitEvent } from "../../events.ts";
import { type UnitDoc, viewUnit } from "../../model.ts";
import { findManagedBuilding, insertUnit } from "../../repository.ts";

export const createUnit = implement(
  "residency.createUnit",
  async ({ params, actor, store, now }) => {
    const building = await findManagedBuilding(store.db, params.id, actor);
    const unit: UnitDoc = {
      _id: newId(),
      buildingId: building._id,
      name: params.name,
      nameKey: unitKey(params.name),
      floor: params.floor ?? null,
      share: params.share ?? null,
      staircase: params.staircase ?? null,
      firstDay: params.firstDay ?? null,
      version: 1,
      createdAt: now,
      updatedAt: now,
    };
    return store.inTransaction(async (tx) => {
      await insertUnit(tx, unit);
      publishUnitEvent(tx, "unit.created", unit, actor.userId);
      return viewUnit(unit);
    });
  },
);
