import { implement } from "#shared/domain/implement";
import { publishCodeCreated } from "../../events.ts";
import { codes, findActiveUnit } from "../../repository.ts";
import { generateCode } from "../codes.ts";

export const createCode = implement(
  "residency.createCode",
  async ({ params, actor, store, now }) => {
    const { id, ...codeOptions } = params;
    const unit = await findActiveUnit(store.db, id, actor);
    const { code, doc } = generateCode(unit._id, codeOptions, actor.userId, now);
    return store.inTransaction(async (tx) => {
      codes(tx).later.insertOne(doc);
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
