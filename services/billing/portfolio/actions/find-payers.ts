import { implement } from "#shared/domain/implement";
import { filterByName } from "#shared/text/spellings";
import { accounts } from "../../payers/repository.ts";
import { loadScope } from "../scope.ts";

const MOST = 10;

export const findPayers = implement(
  "billing.findPayers",
  async ({ params: { q }, actor, store: { db } }) => {
    const buildingId = { $in: await loadScope(db, actor, undefined) };
    const found = await accounts(db)
      .find(
        { buildingId, ...filterByName(q, ["name"]) },
        { projection: { buildingId: 1, name: 1, address: 1 }, limit: MOST + 1 },
      )
      .toArray();
    return {
      items: found.slice(0, MOST).map(({ _id: id, buildingId, name, address }) => ({
        id,
        buildingId,
        name,
        address,
      })),
      isMore: found.length > MOST,
    };
  },
);
