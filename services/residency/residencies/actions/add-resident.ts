import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { loadResidencyView } from "../../buildings/place-names.ts";
import { toStay } from "../../contacts/contacts.ts";
import { AlreadyClaimedError } from "../../errors.ts";
import { findActiveUnit, residencies } from "../../repository.ts";
import { approveAndSave } from "../admit.ts";
import { prepareJoinRequest } from "../claims.ts";

/**
 * Lets a manager add a user to a unit directly. The user must already have, or have had, a residency or a request to
 * join in this building. Anybody else must be invited through the contact list.
 */
export const addResident = implement(
  "residency.addResident",
  async ({ params, actor, store }) => {
    const { id, userId, relation } = params;
    const unit = await findActiveUnit(store.db, id, actor);
    return store.inTransaction(async (tx) => {
      const { buildingId } = unit;
      const anyResidency = await residencies(tx).findOne({ userId, buildingId });
      if (!anyResidency)
        throw new NotFoundError("A person with this userId in the building");
      const { existingResidency, requestedResidency } = await prepareJoinRequest(tx, {
        userId,
        unit,
        relation,
      });
      if (existingResidency?.isRestored && existingResidency.relation === relation)
        return loadResidencyView(tx, existingResidency);
      if (existingResidency && existingResidency.status !== "pending")
        throw new AlreadyClaimedError();
      const decision = {
        method: "review",
        actorId: actor.userId,
        relation,
        stay: toStay(params),
        isFirstDayOwn: true,
      } as const;
      return loadResidencyView(
        tx,
        await approveAndSave(tx, {
          unit,
          existingResidency,
          requestedResidency,
          ...decision,
        }),
      );
    });
  },
);
