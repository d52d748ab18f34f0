import { checkVersion, NotFoundError, newId } from "#backbone/basics";
import { can } from "#shared/access/rights";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { revise } from "#shared/revise";
import { nameKey } from "#shared/text/name-key";
import { areas, saveArea, viewArea } from "../area.ts";

export const createArea = implement(
  "tickets.createArea",
  ({ params, actor, store, now }) => {
    const { id: buildingId, name } = params;
    if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
    const versionFields = { version: 1, createdAt: now, updatedAt: now };
    const area = {
      _id: newId(),
      buildingId,
      name,
      nameKey: nameKey(name),
      retired: false,
      ...versionFields,
    };
    return store.inTransaction(async (tx) => {
      await saveArea(tx, area);
      return viewArea(area);
    });
  },
);

export const listAreas = implement(
  "tickets.listAreas",
  async ({ params, actor, store }) => {
    if (!can(actor, "visit", params.id)) throw new NotFoundError("The building");
    return findPage(areas(store.db), { buildingId: params.id }, params, viewArea);
  },
);

export const updateArea = implement(
  "tickets.updateArea",
  async ({ params, actor, ifMatch, store }) => {
    const { id: _id, name, retired } = params;
    const area = await areas(store.db).findOne({ _id });
    if (!area || !isManagerOf(actor, area.buildingId))
      throw new NotFoundError("The common area");
    checkVersion(area, ifMatch);
    return store.inTransaction(async (tx) => {
      const changes = {
        ...(name !== undefined && { name, nameKey: nameKey(name) }),
        ...(retired !== undefined && { retired }),
      };
      const updatedArea = revise(area, tx.now, changes);
      await saveArea(tx, updatedArea);
      return viewArea(updatedArea);
    });
  },
);
