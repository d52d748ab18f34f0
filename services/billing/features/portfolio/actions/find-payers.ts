import { implement } from "#shared/domain/implement";
import { parseCallerWords } from "#shared/text/caller-words";
import { filterByName } from "#shared/text/spellings";
import { accounts } from "../../../books/payers/repository.ts";
import { loadManagedBuildingIds } from "../scope.ts";

const MAX_RESULTS = 10;

export const findPayers = implement(
  "billing.findPayers",
  async ({ params: { q }, actor, store: { db } }) => {
    const buildingId = { $in: await loadManagedBuildingIds(db, actor, undefined) };
    const words = parseCallerWords(q);
    // At least one word must match the name, because a search for a street alone would find everybody who lives there.
    const $or = words.map((word) => filterByName(word, ["name"]));
    const matches = await accounts(db)
      .find(
        {
          buildingId,
          ...filterByName(words.join(" "), ["name", "address"]),
          ...($or.length > 0 && { $or }),
        },
        { projection: { buildingId: 1, name: 1, address: 1 }, limit: MAX_RESULTS + 1 },
      )
      .toArray();
    return {
      items: matches
        .slice(0, MAX_RESULTS)
        .map(({ _id: id, buildingId, name, address }) => ({
          id,
          buildingId,
          name,
          address,
        })),
      isMore: matches.length > MAX_RESULTS,
    };
  },
);
