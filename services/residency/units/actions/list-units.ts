import { NotFoundError } from "#backbone/basics";
import { isStaffOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { toSubstringPattern } from "#shared/flow/substring-pattern";
import { findPage } from "#shared/mongo/find-page";
import { unitKey } from "#shared/text/name-key";
import { viewUnit } from "../../model.ts";
import { units } from "../../repository.ts";

export const listUnits = implement(
  "residency.listUnits",
  async ({ params, actor, store }) => {
    const { id: buildingId, q, retired = false, ...paging } = params;
    if (!isStaffOf(actor, buildingId)) throw new NotFoundError("The building");
    // `retiredAt: null` also matches units that don't have the field.
    const filter = {
      buildingId,
      retiredAt: retired ? { $gt: new Date(0) } : null,
      ...(q !== undefined && { nameKey: toSubstringPattern(unitKey(q)) }),
    };
    return findPage(units(store.db), filter, paging, viewUnit);
  },
);
