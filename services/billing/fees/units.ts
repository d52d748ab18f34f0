/** Loads a building's units with the data that their charges depend on. */
import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { holdersOf } from "./holders.ts";
import type { PlanDoc, UnitFacts } from "./plan.ts";
import { feeUnits } from "./repository.ts";

export async function factsOf(
  call: Call,
  db: Db,
  { buildingId, payer }: PlanDoc,
  timeZone: string,
): Promise<UnitFacts[]> {
  const [{ units, people }, known] = await Promise.all([
    call("residency.occupancy", { buildingId }),
    feeUnits(db).find({ buildingId }).toArray(),
  ]);
  const byUnit = Map.groupBy(people, ({ unitId }) => unitId);
  const byId = new Map(known.map((unit) => [unit._id, unit]));
  return units
    .map(({ id, name, share: part }) => {
      const { share = null, area = null, holders = null } = byId.get(id) ?? {};
      const found = holders ?? holdersOf(byUnit.get(id) ?? [], payer, timeZone);
      return { unitId: id, name, share, part, area, holders: found };
    })
    .toSorted((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
}
