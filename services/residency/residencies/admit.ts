/**
 * Approves a user as a resident of a unit. The approval comes from a join code, the contact list, or a manager's
 * decision.
 */
import type { Tx } from "#backbone";
import { BuildingRetiredError } from "#shared/domain/errors";
import { UnitRetiredError } from "../errors.ts";
import { publishApproved, publishCreated } from "../events.ts";
import {
  type BuildingDoc,
  changeStatus,
  type Relation,
  type ResidencyDoc,
  type UnitDoc,
  type VerificationMethod,
} from "../model.ts";
import { buildings, saveResidency, units } from "../repository.ts";
import { checkStay, hasBegun, type Stay } from "./stay.ts";
import { scheduleStayTimers } from "./timers.ts";

export interface Approval {
  unit: UnitDoc;
  /** The user's stored request to join the unit, or null if there is none. */
  existingResidency: ResidencyDoc | null;
  /** The residency to approve: the stored request, or else a new one that is not saved yet. */
  requestedResidency: ResidencyDoc;
  method: VerificationMethod;
  actorId: string;
  relation: Relation;
  stay: Stay;
  /** False if the first day may have been entered for somebody else. */
  isFirstDayOwn: boolean;
}

/**
 * Loads the unit and writes to it, so that this transaction conflicts with a concurrent retirement of the unit.
 * @throws UnitRetiredError
 */
export async function lockActiveUnit(
  tx: Tx<"residency">,
  unitId: string,
): Promise<UnitDoc> {
  const unit = await units(tx).findOneAndUpdate(
    { _id: unitId },
    { $inc: { entries: 1 } },
  );
  if (!unit || unit.retiredAt) throw new UnitRetiredError();
  return unit;
}

/**
 * Locks the unit against a concurrent retirement, and returns its building.
 * @throws UnitRetiredError, BuildingRetiredError
 */
export async function lockUnitAndLoadBuilding(
  tx: Tx<"residency">,
  unitId: string,
): Promise<BuildingDoc> {
  const unit = await lockActiveUnit(tx, unitId);
  const building = await buildings(tx).findOne({ _id: unit.buildingId });
  if (!building || building.retiredAt) throw new BuildingRetiredError();
  return building;
}

/**
 * Approves and saves the residency, publishes its events, and sets the timers for its first and last day. Its status
 * becomes `verified`, or `upcoming` if the first day is in the future.
 * @throws StayEmptyError, StayOverError, UnitRetiredError, BuildingRetiredError, AlreadyClaimedError,
 * IllegalResidencyStepError, VersionMismatchError
 */
export async function approveAndSave(
  tx: Tx<"residency">,
  approval: Approval,
): Promise<ResidencyDoc> {
  const { unit, existingResidency, requestedResidency, method, actorId, relation, stay } =
    approval;
  const { timeZone } = await lockUnitAndLoadBuilding(tx, unit._id);
  checkStay(stay, timeZone, tx.now);
  const status = hasBegun(stay, timeZone, tx.now) ? "verified" : "upcoming";
  const approvedResidency: ResidencyDoc = {
    ...changeStatus(requestedResidency, status, { actorId, method }, tx.now),
    relation,
    ...stay,
    confirmedFrom: approval.isFirstDayOwn ? stay.from : null,
  };
  await saveResidency(tx, approvedResidency, existingResidency);
  if (!existingResidency) publishCreated(tx, approvedResidency, unit);
  publishApproved(tx, approvedResidency, unit, timeZone);
  if (stay.from !== null || stay.to !== null)
    await scheduleStayTimers(tx, approvedResidency, timeZone);
  return approvedResidency;
}
