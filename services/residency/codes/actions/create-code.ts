import { implement } from "#shared/domain/implement";
import { publishCodeCreated } from "../../events.ts";
import { codes, findOpenUnit } from "../../repository.ts";
import { makeCode } from "../codes.ts";

export const createCode = implement(
  "residency.createCode",
  async ({ params, actor, store, now }) => {
    const { id, ...rules } = params;
    const unit = await findOpenUnit(store.db, id, actor);
    const { code, doc } = makeCode(unit._id, rules, actor.userId, now);
    return store.inTransaction(async (tx) => {
      await codes(tx).insertOne(doc);
      publishCodeCreated(tx, doc, unit.buildingId, actor.userId);
      return {
        id: doc._id,
        unitId: unit._id,
        code,
        expiresAt: doc.expiresAt.toISOString(),
        maxUses: doc.maxUses,
      };
    });
  },
);
