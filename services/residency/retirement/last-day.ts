/** A unit is in use, with all its people, until its last day has ended. */
import { type JobKind, type Tx, untilDone } from "#backbone";
import { revise } from "#shared/revise";
import type { UnitDoc } from "../model.ts";
import { replaceUnit } from "../repository.ts";
import { unitOf } from "../residencies/decide.ts";
import { ownKey } from "../units/unit-names.ts";
import { clear } from "./affected.ts";
import { rememberPeople } from "./bring-back.ts";

export const END_UNIT = "end-unit";

/** Moves everybody out. @returns the unit as it is saved */
export async function retireNow(
  tx: Tx<"residency">,
  unit: UnitDoc,
  actorId: string,
): Promise<UnitDoc> {
  const { _id: unitId, buildingId } = unit;
  const next = { ...unit, nameKey: ownKey(unit), retiredAt: tx.now };
  await replaceUnit(tx, next);
  await rememberPeople(tx, unitId);
  await clear(tx, { unitId }, buildingId, actorId);
  return next;
}

export const endUnit: JobKind<"residency", { unitId: string; actorId: string }> = {
  kind: END_UNIT,
  run:
    async ({ data: { unitId, actorId } }) =>
    async (tx) => {
      const { useChanges = [], ...unit } = await unitOf(tx, unitId);
      const removal = useChanges.at(-1);
      if (unit.retiredAt || !removal || removal.value) return;
      const cleared = useChanges.with(-1, {
        ...removal,
        clearedAt: tx.now.toISOString(),
      });
      await retireNow(tx, revise({ ...unit, useChanges: cleared }, tx.now), actorId);
    },
  ...untilDone,
};
