import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { canSee, type ResidencyDoc } from "../../model.ts";
import { withClaimants } from "../claimants.ts";

export const getResidency = implement(
  "residency.getResidency",
  async ({ params, actor, reads, call, store }) => {
    const residency = await reads.byId<ResidencyDoc>(params.id);
    if (!residency || !canSee(actor, residency)) throw new NotFoundError("The residency");
    const [shown] = await withClaimants({ db: store.db, call, actor }, [residency]);
    if (!shown) throw new NotFoundError("The residency");
    return shown;
  },
);
