import { NotFoundError } from "#backbone/basics";
import { isKey, isManagerOf, staffBuildingsOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import type { ResidencyDoc } from "../../model.ts";
import { PARTNER_REQUEST_FILTER } from "../../repository.ts";
import { viewWithUserDetails } from "../claimants.ts";

export const listResidencies = implement(
  "residency.listResidencies",
  async ({ params, actor, reads, call, store, now }) => {
    const { buildingId, unitId, status, withPartnerRequest, ...paging } = params;
    if (buildingId !== undefined && !isManagerOf(actor, buildingId))
      throw new NotFoundError("The building");
    const callerFilter = isKey(actor)
      ? { buildingId: { $in: staffBuildingsOf(actor) } }
      : { userId: actor.userId };
    const scopeFilter = buildingId === undefined ? callerFilter : { buildingId };
    const filter = {
      ...scopeFilter,
      ...(status !== undefined && { status }),
      ...(withPartnerRequest && PARTNER_REQUEST_FILTER),
      ...(unitId !== undefined && { unitId }),
    };
    const page = await reads.page(filter, paging, (doc: ResidencyDoc) => doc);
    return {
      ...page,
      items: await viewWithUserDetails({ db: store.db, call, actor, now }, page.items),
    };
  },
);
