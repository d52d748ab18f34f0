import { implement } from "#shared/domain/implement";
import { residencies } from "../../repository.ts";

export const revokedAt = implement("residency.revokedAt", async ({ params, store }) => {
  const residency = await residencies(store.db).findOne(
    { ...params, status: "revoked" },
    { sort: { updatedAt: -1 } },
  );
  return { at: residency?.updatedAt.toISOString() ?? null };
});
