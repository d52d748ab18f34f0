import { NotFoundError } from "#backbone/basics";
import { homesOrNone } from "#shared/access/homes";
import { belongsTo } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { allowedTo } from "../access.ts";
import { passagesFor } from "../passages.ts";
import { unverifiedBuildings } from "../unverified.ts";

/** Uses the same permission filter as the search. */
export const passages = implement(
  "search.passages",
  async ({ deps: { languages }, params, actor, store, call }) => {
    const { buildingId, question, limit } = params;
    const [homes, waiting] = await Promise.all([
      homesOrNone(call, actor),
      unverifiedBuildings(call),
    ]);
    if (!belongsTo(actor, buildingId) && !waiting.includes(buildingId))
      throw new NotFoundError("The building");
    const allowed = allowedTo(actor, homes, waiting, buildingId);
    return passagesFor({ db: store.db, allowed, languages }, question, limit);
  },
);
