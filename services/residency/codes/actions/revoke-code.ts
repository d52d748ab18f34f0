import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { publishCodeRevoked } from "../../events.ts";
import { codes, findManagedUnit } from "../../repository.ts";

export const revokeCode = implement(
  "residency.revokeCode",
  async ({ params, actor, store }) => {
    const unit = await findManagedUnit(store.db, params.id, actor);
    await store.inTransaction(async (tx) => {
      const code = await codes(tx).findOne({ _id: params.codeId, unitId: unit._id });
      if (!code) throw new NotFoundError("The code");
      if (code.revokedAt) return;
      await codes(tx).updateOne({ _id: code._id }, { $set: { revokedAt: tx.now } });
      publishCodeRevoked(tx, code, unit.buildingId, actor.userId);
    });
    return {};
  },
);
