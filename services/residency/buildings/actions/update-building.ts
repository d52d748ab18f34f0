import { ForbiddenError, NotFoundError } from "#backbone/basics";
import { isAdmin, isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { compileCheckChanged } from "#shared/domain/or-stored";
import { save } from "#shared/mongo/save";
import { residency } from "../../contract.ts";
import { publishBuildingUpdated } from "../../events.ts";
import { checkHours, viewBuilding } from "../../model.ts";
import { buildings } from "../../repository.ts";
import { checkManagerExists } from "../check-manager.ts";
import { buildSearchWords } from "../search-buildings.ts";

const checkChanged = compileCheckChanged(residency.actions.updateBuilding.params);

export const updateBuilding = implement(
  "residency.updateBuilding",
  async ({ params, actor, call, ifMatch, store }) => {
    const { id, ...changes } = params;
    await checkChanged(params, async () =>
      isManagerOf(actor, id) ? buildings(store.db).findOne({ _id: id }) : null,
    );
    if (changes.businessHours) checkHours(changes.businessHours);
    if (!isManagerOf(actor, id)) throw new NotFoundError("The building");
    if (changes.managerId !== undefined) {
      if (!isAdmin(actor))
        throw new ForbiddenError(
          "Only administrators can change the manager of a building.",
        );
      await checkManagerExists(call, changes.managerId);
    }
    return store.inTransaction(async (tx) => {
      const building = await buildings(tx).findOne({ _id: id });
      if (!building) throw new NotFoundError("The building");
      const words = buildSearchWords({ ...building, ...changes });
      const next = await save(tx, buildings, building, { ...changes, words }, ifMatch);
      publishBuildingUpdated(tx, next, actor.userId, Object.keys(changes));
      return viewBuilding(next);
    });
  },
);
