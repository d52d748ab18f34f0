import { implement } from "#shared/domain/implement";
import { publishCodeCreated } from "../../events.ts";
import { codes, findActiveUnit, findManagedBuilding } from "../../repository.ts";
import { generatePersonalCodes, generateUnitCodes, type NewCode } from "../codes.ts";

export const createCode = implement(
  "residency.createCode",
  async ({ params, actor, store, now }) => {
    const { id, contactId, ...options } = params;
    const unit = await findActiveUnit(store.db, id, actor);
    const building = await findManagedBuilding(store.db, unit.buildingId, actor);
    const request = { building, options, createdBy: actor.userId, now };
    const [{ code, doc }] = (await (contactId
      ? generatePersonalCodes(store.db, { contactIds: [contactId], unitId: id }, request)
      : generateUnitCodes(store.db, [id], request))) as [NewCode];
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
