import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { viewOf } from "#shared/view";
import type { CodeDoc } from "../../model.ts";
import { codes, findManagedUnit } from "../../repository.ts";
import { CodeSchema } from "../../schemas.ts";
import { loadCodeCheck } from "../validity.ts";

export const listCodes = implement(
  "residency.listCodes",
  async ({ params, actor, store, now }) => {
    const unit = await findManagedUnit(store.db, params.id, actor);
    const checkEffect = await loadCodeCheck(store.db, unit, now);
    const viewCode = viewOf(CodeSchema, (doc: CodeDoc) => {
      const { status, contact } = checkEffect(doc);
      const isUsable = !doc.revokedAt && doc.expiresAt > now && doc.uses < doc.maxUses;
      return {
        contactId: contact?.id ?? null,
        status: isUsable ? status : "ended",
        relation: doc.relation ?? null,
        revoked: doc.revokedAt !== null,
      };
    });
    return findPage(codes(store.db), { unitId: unit._id }, params, viewCode);
  },
);
