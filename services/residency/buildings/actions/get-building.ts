import { NotFoundError } from "#backbone/basics";
import { can } from "#shared/access/rights";
import { implement } from "#shared/domain/implement";
import { viewBuilding } from "../../model.ts";
import { findBuilding } from "../../repository.ts";

export const getBuilding = implement(
  "residency.getBuilding",
  async ({ params, actor, store }) => {
    if (!can(actor, "visit", params.id)) throw new NotFoundError("The building");
    return viewBuilding(await findBuilding(store.db, params.id));
  },
);
