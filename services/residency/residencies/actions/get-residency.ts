import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { canSeeResidency, type ResidencyDoc } from "../../model.ts";
import { listPartners } from "../../partners/listed-partners.ts";
import { viewWithUserDetails } from "../claimants.ts";

export const getResidency = implement(
  "residency.getResidency",
  async ({ params, actor, reads, call, store, now }) => {
    const residency = await reads.byId<ResidencyDoc>(params.id);
    if (!residency || !canSeeResidency(actor, residency))
      throw new NotFoundError("The residency");
    const [view] = await viewWithUserDetails({ db: store.db, call, actor, now }, [
      residency,
    ]);
    if (!view) throw new NotFoundError("The residency");
    const partners = await listPartners(store.db, residency, now);
    return { ...view, ...(partners.length > 0 && { partners }) };
  },
);
