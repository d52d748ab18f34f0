import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { canSeeResidency, type ResidencyDoc } from "../../model.ts";
import { viewWithUserDetails } from "../claimants.ts";

export const getResidency = implement(
  "residency.getResidency",
  async ({ params, actor, reads, call, store }) => {
    const residency = await reads.byId<ResidencyDoc>(params.id);
    if (!residency || !canSeeResidency(actor, residency))
      throw new NotFoundError("The residency");
    const [view] = await viewWithUserDetails({ db: store.db, call, actor }, [residency]);
    if (!view) throw new NotFoundError("The residency");
    return view;
  },
);
