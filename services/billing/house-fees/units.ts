/** Loads a building's units with the data that their charges depend on. */
import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { holdersOf, jointWith } from "./holders.ts";
import type { PlanDoc, UnitFacts } from "./plan.ts";
import { feeUnits } from "./repository.ts";

export interface Occupancy {
  /** In the order of their names. */
  unitsFor(payer: PlanDoc["payer"]): UnitFacts[];
  /** The names under which people with an account are known, by user id. */
  knownAs: ReadonlyMap<string, readonly string[]>;
}

const byName = new Intl.Collator("en", { numeric: true });

export async function occupancyOf(
  call: Call,
  db: Db,
  buildingId: string,
  timeZone: string,
): Promise<Occupancy> {
  const [{ units, people }, known] = await Promise.all([
    call("residency.occupancy", { buildingId }),
    feeUnits(db).find({ buildingId }).toArray(),
  ]);
  const byUnit = Map.groupBy(people, ({ unitId }) => unitId);
  const byId = new Map(known.map((unit) => [unit._id, unit]));
  const factsFor = (payer: PlanDoc["payer"]): UnitFacts[] =>
    units
      .map(({ id, name, share: part }) => {
        const { share = null, area = null, holders: set = null } = byId.get(id) ?? {};
        const own = byUnit.get(id) ?? [];
        const holders = set ?? holdersOf(own, payer, timeZone);
        const joint = set ? [] : jointWith(holders, own, payer, timeZone);
        return { unitId: id, name, share, part, area, holders, joint };
      })
      .toSorted((a, b) => byName.compare(a.name, b.name));
  const facts: Partial<Record<PlanDoc["payer"], UnitFacts[]>> = {};
  const knownAs = new Map<string, string[]>();
  for (const { userId, knownAs: names = [] } of people)
    if (userId) knownAs.set(userId, [...(knownAs.get(userId) ?? []), ...names]);
  return { unitsFor: (payer) => (facts[payer] ??= factsFor(payer)), knownAs };
}
