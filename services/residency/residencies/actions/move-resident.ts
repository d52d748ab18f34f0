import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { showResidency } from "../../buildings/places.ts";
import {
  AlreadyClaimedError,
  IllegalResidencyStepError,
  SameUnitError,
} from "../../errors.ts";
import { legalSteps, type ResidencyDoc, type UnitDoc } from "../../model.ts";
import { copyContacts, zoneOf } from "../../repository.ts";
import { admit } from "../admit.ts";
import { changeStay, leaveOn } from "../change-stay.ts";
import { askedFor } from "../claims.ts";
import { decidable, leaveNow, unitOf } from "../decide.ts";
import { hasBegun } from "../stay.ts";

/**
 * Moves in first, then out, in one transaction. Consumers therefore never see the person without a residency, which
 * would end their conversations and bookings.
 */
export const moveResident = implement(
  "residency.moveResident",
  ({ params, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const { id, unitId, on = null } = params;
      const old = await decidable(tx, id, { actor, ifMatch }, "manager");
      const unit = await unitOf(tx, unitId);
      refuseImpossible(old, unit);
      const { userId, relation } = old;
      const there = await askedFor(tx, { userId, unit, relation });
      if (there.old && there.old.status !== "pending") throw new AlreadyClaimedError();
      const actorId = actor.userId;
      const isNow = hasBegun({ from: on, to: null }, await zoneOf(tx, old), tx.now);
      const stay = { from: on, to: isNow ? (old.to ?? null) : null };
      const by = { method: "review", actorId, relation, stay } as const;
      const next = await admit(tx, { unit, ...there, ...by });
      await copyContacts(tx, old, next);
      if (on === null) await leaveNow(tx, old, "ended", { actorId });
      else if (isNow) await leaveOn(tx, old, on, actorId);
      else await changeStay(tx, old, { to: on }, actorId);
      return showResidency(tx, next);
    }),
);

function refuseImpossible(old: ResidencyDoc, unit: UnitDoc): void {
  if (unit.buildingId !== old.buildingId) throw new NotFoundError("The unit");
  if (unit._id === old.unitId) throw new SameUnitError();
  const legal = legalSteps(old.status);
  if (!legal.includes("ended"))
    throw new IllegalResidencyStepError(old.status, "ended", legal);
}
