import { implement } from "#shared/domain/implement";
import { buildings } from "../../repository.ts";
import { matching, OPEN } from "../find-building.ts";

const MOST = 20;

export const findBuildings = implement(
  "residency.findBuildings",
  async ({ params: { q, ids = [] }, store }) => {
    const filter = q === undefined ? { ...OPEN, _id: { $in: ids } } : matching(q);
    const found = await buildings(store.db)
      .find(filter, { sort: { name: 1, _id: 1 }, limit: MOST })
      .toArray();
    return {
      items: found.map(({ _id: id, name, address, contact = null }) => ({
        id,
        name,
        address,
        contact,
      })),
    };
  },
);
