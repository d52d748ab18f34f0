import { implement } from "#shared/domain/implement";
import { buildings } from "../../repository.ts";

export const buildingName = implement(
  "residency.buildingName",
  async ({ params, store }) => {
    const found = await buildings(store.db).findOne({ _id: params.id });
    return { name: found?.name ?? null };
  },
);
