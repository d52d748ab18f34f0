import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { loadResidencyView } from "../../buildings/place-names.ts";
import {
  AlreadyClaimedError,
  IllegalResidencyStepError,
  SameUnitError,
} from "../../errors.ts";
import { askAboutHousehold } from "../../leaving/household.ts";
import { listNextStatuses, type ResidencyDoc, type UnitDoc } from "../../model.ts";
import { copyContacts, loadTimeZone } from "../../repository.ts";
import { approveAndSave } from "../admit.ts";
import { changeStay, endWithLastDay } from "../change-stay.ts";
import { prepareJoinRequest } from "../claims.ts";
import { closeNow, loadForDecision, loadUnit } from "../decide.ts";
import { hasBegun } from "../stay.ts";

/**
 * Moves a resident to another unit of the building. The new residency is created before the old one ends, so that event
 * consumers never see the user without a residency, which would end the user's conversations and bookings.
 */
export const moveResident = implement(
  "residency.moveResident",
  ({ params, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const { id, unitId, on: moveDay = null } = params;
      const oldResidency = await loadForDecision(tx, id, { actor, ifMatch }, "manager");
      const unit = await loadUnit(tx, unitId);
      checkCanMove(oldResidency, unit);
      const { userId, relation } = oldResidency;
      const joinRequest = await prepareJoinRequest(tx, { userId, unit, relation });
      if (
        joinRequest.existingResidency &&
        joinRequest.existingResidency.status !== "pending"
      )
        throw new AlreadyClaimedError();
      const actorId = actor.userId;
      const isImmediate = hasBegun(
        { from: moveDay, to: null },
        await loadTimeZone(tx, oldResidency),
        tx.now,
      );
      const stay = { from: moveDay, to: isImmediate ? (oldResidency.to ?? null) : null };
      const decision = { method: "review", actorId, relation, stay } as const;
      const newResidency = await approveAndSave(tx, {
        unit,
        ...joinRequest,
        ...decision,
        isFirstDayOwn: true,
      });
      await copyContacts(tx, oldResidency, newResidency);
      await askAboutHousehold(tx, oldResidency, actor, params.answeredFor);
      if (moveDay === null) await closeNow(tx, oldResidency, "ended", { actorId });
      else if (isImmediate) await endWithLastDay(tx, oldResidency, moveDay, actorId);
      else await changeStay(tx, oldResidency, { to: moveDay }, actorId);
      return loadResidencyView(tx, newResidency);
    }),
);

function checkCanMove(oldResidency: ResidencyDoc, unit: UnitDoc): void {
  if (unit.buildingId !== oldResidency.buildingId) throw new NotFoundError("The unit");
  if (unit._id === oldResidency.unitId) throw new SameUnitError();
  const allowedStatuses = listNextStatuses(oldResidency.status);
  if (!allowedStatuses.includes("ended"))
    throw new IllegalResidencyStepError(oldResidency.status, "ended", allowedStatuses);
}
