import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { loadResidencyView } from "../../buildings/place-names.ts";
import {
  AlreadyClaimedError,
  IllegalResidencyStepError,
  SameUnitError,
} from "../../errors.ts";
import { listNextStatuses, type ResidencyDoc, type UnitDoc } from "../../model.ts";
import { copyContacts, loadTimeZone } from "../../repository.ts";
import { admit } from "../admit.ts";
import { changeStay, endWithLastDay } from "../change-stay.ts";
import { prepareClaim } from "../claims.ts";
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
      const { id, unitId, on = null } = params;
      const old = await loadForDecision(tx, id, { actor, ifMatch }, "manager");
      const unit = await loadUnit(tx, unitId);
      checkCanMove(old, unit);
      const { userId, relation } = old;
      const targetClaim = await prepareClaim(tx, { userId, unit, relation });
      if (targetClaim.old && targetClaim.old.status !== "pending")
        throw new AlreadyClaimedError();
      const actorId = actor.userId;
      const isImmediate = hasBegun(
        { from: on, to: null },
        await loadTimeZone(tx, old),
        tx.now,
      );
      const stay = { from: on, to: isImmediate ? (old.to ?? null) : null };
      const decision = { method: "review", actorId, relation, stay } as const;
      const next = await admit(tx, { unit, ...targetClaim, ...decision });
      await copyContacts(tx, old, next);
      if (on === null) await closeNow(tx, old, "ended", { actorId });
      else if (isImmediate) await endWithLastDay(tx, old, on, actorId);
      else await changeStay(tx, old, { to: on }, actorId);
      return loadResidencyView(tx, next);
    }),
);

function checkCanMove(old: ResidencyDoc, unit: UnitDoc): void {
  if (unit.buildingId !== old.buildingId) throw new NotFoundError("The unit");
  if (unit._id === old.unitId) throw new SameUnitError();
  const legal = listNextStatuses(old.status);
  if (!legal.includes("ended"))
    throw new IllegalResidencyStepError(old.status, "ended", legal);
}
