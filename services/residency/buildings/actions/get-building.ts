import { NotFoundError } from "#backbone/basics";
import { belongsTo } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { viewBuilding } from "../../model.ts";
import { findBuilding } from "../../repository.ts";

export const getBuilding = implement(
  "residency.getBuilding",
  async ({ params, actor, store }) => {
    if (!belongsTo(actor, params.id)) throw new NotFoundError("The building");
    return viewBuilding(await findBuilding(store.db, params.id));
  },
);
