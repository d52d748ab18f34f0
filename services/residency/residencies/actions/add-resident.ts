import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { showResidency } from "../../buildings/places.ts";
import { stayOf } from "../../contacts/contacts.ts";
import { AlreadyClaimedError } from "../../errors.ts";
import { findOpenUnit, residencies } from "../../repository.ts";
import { admit } from "../admit.ts";
import { askedFor } from "../claims.ts";

/** For people known to the building by a claim or a residency. Others are added to the contact list and invited. */
export const addResident = implement(
  "residency.addResident",
  async ({ params, actor, store }) => {
    const { id, userId, relation } = params;
    const unit = await findOpenUnit(store.db, id, actor);
    return store.inTransaction(async (tx) => {
      const { buildingId } = unit;
      const known = await residencies(tx).findOne({ userId, buildingId });
      if (!known) throw new NotFoundError("A person with this userId in the building");
      const { old, asked } = await askedFor(tx, { userId, unit, relation });
      if (old?.isRestored && old.relation === relation) return showResidency(tx, old);
      if (old && old.status !== "pending") throw new AlreadyClaimedError();
      const by = {
        method: "review",
        actorId: actor.userId,
        relation,
        stay: stayOf(params),
      } as const;
      return showResidency(tx, await admit(tx, { unit, old, asked, ...by }));
    });
  },
);
