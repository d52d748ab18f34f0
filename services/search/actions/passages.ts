import { NotFoundError } from "#backbone/basics";
import { loadHomesOrEmpty } from "#shared/access/homes";
import { belongsTo } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { buildSearchAccess } from "../access.ts";
import { findPassages } from "../passages.ts";
import { loadPendingBuildingIds } from "../unverified.ts";

/**
 * Returns a building's texts that may answer a question, for the service `ai`. It applies the same permission filters
 * as a normal search.
 */
export const passages = implement(
  "search.passages",
  async ({ deps: { languages }, params, actor, store, call }) => {
    const { buildingId, question, limit } = params;
    const [residencies, pendingBuildingIds] = await Promise.all([
      loadHomesOrEmpty(call, actor),
      loadPendingBuildingIds(call, actor),
    ]);
    if (!belongsTo(actor, buildingId) && !pendingBuildingIds.includes(buildingId))
      throw new NotFoundError("The building");
    const access = buildSearchAccess(actor, residencies, pendingBuildingIds, buildingId);
    return findPassages({ db: store.db, allowed: access, languages }, question, limit);
  },
);
