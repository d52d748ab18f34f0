/**
 * Carries out a unit's retirement, either at once or by a timer after its last day. Until then, the unit and its
 * residents stay active.
 */
import { type JobKind, type Tx, untilDone } from "#backbone";
import { revise } from "#shared/revise";
import type { UnitDoc } from "../model.ts";
import { replaceUnit } from "../repository.ts";
import { loadUnit } from "../residencies/decide.ts";
import { buildUniqueNameKey } from "../units/unit-names.ts";
import { vacateUnits } from "./affected.ts";
import { savePeopleSnapshot } from "./restore-people.ts";

export const END_UNIT_JOB = "end-unit";

/** Marks the unit as retired, and removes its residents, codes and contacts. Returns the saved unit. */
export async function retireNow(
  tx: Tx<"residency">,
  unit: UnitDoc,
  actorId: string,
): Promise<UnitDoc> {
  const { _id: unitId, buildingId } = unit;
  const next = { ...unit, nameKey: buildUniqueNameKey(unit), retiredAt: tx.now };
  await replaceUnit(tx, next);
  await savePeopleSnapshot(tx, unitId);
  await vacateUnits(tx, { unitId }, buildingId, actorId);
  return next;
}

export const endUnitJob: JobKind<"residency", { unitId: string; actorId: string }> = {
  kind: END_UNIT_JOB,
  run:
    async ({ data: { unitId, actorId } }) =>
    async (tx) => {
      const { useChanges = [], ...unit } = await loadUnit(tx, unitId);
      const retirement = useChanges.at(-1);
      if (unit.retiredAt || !retirement || retirement.value) return;
      const updatedChanges = useChanges.with(-1, {
        ...retirement,
        clearedAt: tx.now.toISOString(),
      });
      await retireNow(
        tx,
        revise({ ...unit, useChanges: updatedChanges }, tx.now),
        actorId,
      );
    },
  ...untilDone,
};
