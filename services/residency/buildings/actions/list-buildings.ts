import { buildingsOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { viewBuilding } from "../../model.ts";
import { buildings } from "../../repository.ts";

export const listBuildings = implement(
  "residency.listBuildings",
  ({ params, actor, store }) => {
    const { retired = false, ...paging } = params;
    const visibleIds = buildingsOf(actor, "visit");
    const filter = {
      ...(visibleIds !== "all" && { _id: { $in: visibleIds } }),
      retiredAt: retired ? { $gt: new Date(0) } : null,
    };
    return findPage(buildings(store.db), filter, paging, viewBuilding);
  },
);
