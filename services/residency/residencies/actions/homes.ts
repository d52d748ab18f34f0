import { implement } from "#shared/domain/implement";
import { residencies } from "../../repository.ts";

export const homes = implement("residency.homes", async ({ params, store }) => {
  const found = await residencies(store.db)
    .find({ ...params, status: "verified" })
    .sort({ _id: 1 })
    .toArray();
  return { unitIds: found.map(({ unitId }) => unitId) };
});
