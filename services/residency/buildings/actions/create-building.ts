import { newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { type BuildingDoc, checkHours, viewBuilding } from "../../model.ts";
import { buildings } from "../../repository.ts";
import { checkManagerExists } from "../check-manager.ts";
import { buildSearchWords } from "../search-buildings.ts";

export const createBuilding = implement(
  "residency.createBuilding",
  async ({ params, actor, call, store, now }) => {
    const managerId = params.managerId ?? actor.userId;
    await checkManagerExists(call, managerId);
    const { name, address, timeZone, businessHours, contact, findable } = params;
    if (businessHours) checkHours(businessHours);
    const building: BuildingDoc = {
      _id: newId(),
      name,
      address,
      timeZone,
      ...(businessHours && { businessHours }),
      ...(contact && { contact }),
      ...(findable !== undefined && { findable }),
      words: buildSearchWords(params),
      managerId,
      version: 1,
      createdAt: now,
      updatedAt: now,
    };
    return store.inTransaction(async (tx) => {
      buildings(tx).later.insertOne(building);
      const payload = { buildingId: building._id, name, address, timeZone, managerId };
      tx.publish("building.created", payload, {
        aggregateId: building._id,
        aggregateVersion: 1,
      });
      return viewBuilding(building);
    });
  },
);
