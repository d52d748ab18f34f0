import { implement } from "#shared/domain/implement";
import { units } from "../../repository.ts";

export const unitsOf = implement("residency.unitsOf", async ({ params, store }) => {
  const { buildingId, unitIds } = params;
  const unitDocs = await units(store.db)
    .find({ _id: { $in: unitIds }, buildingId }, { projection: { _id: 1 } })
    .toArray();
  return { known: unitDocs.map(({ _id }) => _id) };
});
