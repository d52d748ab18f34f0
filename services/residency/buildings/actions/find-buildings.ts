import { implement } from "#shared/domain/implement";
import { buildings } from "../../repository.ts";
import { buildSearchFilter, FINDABLE_FILTER } from "../search-buildings.ts";

const MAX_RESULTS = 20;

export const findBuildings = implement(
  "residency.findBuildings",
  async ({ params: { q, ids = [] }, store }) => {
    const filter =
      q === undefined ? { ...FINDABLE_FILTER, _id: { $in: ids } } : buildSearchFilter(q);
    const buildingDocs = await buildings(store.db)
      .find(filter, { sort: { name: 1, _id: 1 }, limit: MAX_RESULTS })
      .toArray();
    return {
      items: buildingDocs.map(({ _id: id, name, address, contact = null }) => ({
        id,
        name,
        address,
        contact,
      })),
    };
  },
);
