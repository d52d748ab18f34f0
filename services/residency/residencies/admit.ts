/** Moves somebody into a unit, by a code, the contact list or a manager's decision. */
import type { Tx } from "#backbone";
import { BuildingRetiredError, UnitRetiredError } from "../errors.ts";
import { publishAdmitted, publishCreated } from "../events.ts";
import {
  type BuildingDoc,
  type Method,
  type Relation,
  type ResidencyDoc,
  step,
  type UnitDoc,
} from "../model.ts";
import { buildings, saveResidency, units } from "../repository.ts";
import { checkStay, hasBegun, type Stay } from "./stay.ts";
import { planStay } from "./timers.ts";

export interface Admission {
  unit: UnitDoc;
  /** The stored residency. null: there was no claim yet. */
  old: ResidencyDoc | null;
  /** The requested residency. */
  asked: ResidencyDoc;
  method: Method;
  actorId: string;
  relation: Relation;
  stay: Stay;
}

/** Writes to the unit, so that retiring it at the same moment causes a conflict. @throws UnitRetiredError */
export async function lockOpenUnit(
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

/** @throws UnitRetiredError, BuildingRetiredError */
export async function openBuilding(
  tx: Tx<"residency">,
  unitId: string,
): Promise<BuildingDoc> {
  const unit = await lockOpenUnit(tx, unitId);
  const building = await buildings(tx).findOne({ _id: unit.buildingId });
  if (!building || building.retiredAt) throw new BuildingRetiredError();
  return building;
}

/** @throws StayEmptyError, StayOverError, and the errors of `openBuilding` and `saveResidency` */
export async function admit(
  tx: Tx<"residency">,
  admission: Admission,
): Promise<ResidencyDoc> {
  const { unit, old, asked, method, actorId, relation, stay } = admission;
  const { timeZone } = await openBuilding(tx, unit._id);
  checkStay(stay, timeZone, tx.now);
  const to = hasBegun(stay, timeZone, tx.now) ? "verified" : "upcoming";
  const next: ResidencyDoc = {
    ...step(asked, to, { actorId, method }, tx.now),
    relation,
    ...stay,
  };
  await saveResidency(tx, next, old);
  if (!old) publishCreated(tx, next, unit);
  publishAdmitted(tx, next, unit, timeZone);
  if (stay.from !== null || stay.to !== null) await planStay(tx, next, timeZone);
  return next;
}
