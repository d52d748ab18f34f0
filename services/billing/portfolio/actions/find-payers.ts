import { implement } from "#shared/domain/implement";
import { parseCallerWords } from "#shared/text/caller-words";
import { filterByName } from "#shared/text/spellings";
import { accounts } from "../../payers/repository.ts";
import { loadScope } from "../scope.ts";

const MOST = 10;

export const findPayers = implement(
  "billing.findPayers",
  async ({ params: { q }, actor, store: { db } }) => {
    const buildingId = { $in: await loadScope(db, actor, undefined) };
    const words = parseCallerWords(q);
    // A street alone would find everybody who lives there.
    const $or = words.map((word) => filterByName(word, ["name"]));
    const found = await accounts(db)
      .find(
        {
          buildingId,
          ...filterByName(words.join(" "), ["name", "address"]),
          ...($or.length > 0 && { $or }),
        },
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
