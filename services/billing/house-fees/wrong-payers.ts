/** Finds fees that were charged to somebody for days that are not theirs, and who owes those instead. Pure. */
import { nameKey } from "#shared/text/name-key";
import { common, prorated, type Span, without } from "./calendar.ts";
import { type Holder, within } from "./holders.ts";
import type { Charge } from "./plan.ts";
import type { Standing, UnitFacts } from "./unit-history.ts";
import type { Occupancy } from "./units.ts";

export interface Wrong {
  invoice: Standing;
  unitName: string;
  /** The invoice's amount, divided among those who owe its days. A later change of the plan's amount does not count. */
  recharges: Charge[];
}

/** An invoice from before its payer had a login knows them by name only. Erased people can't be told from each other. */
function isFor(
  { payerId, account, buyer }: Standing,
  holder: Holder,
  knownAs: Occupancy["knownAs"],
): boolean {
  if (account !== undefined && account === holder.formerPayerId) return true;
  if (payerId !== null && holder.payerId !== null) return payerId === holder.payerId;
  const names = [holder.name ?? [], knownAs.get(holder.payerId ?? "") ?? []].flat();
  return names.length === 0
    ? payerId === null
    : names.some((name) => nameKey(name) === nameKey(buyer.name));
}

/** @param window the days of the period on which the plan is in force, if any */
export function wrongAmong(
  standing: readonly Standing[],
  units: readonly UnitFacts[],
  window: Span | undefined,
  knownAs: Occupancy["knownAs"],
): Wrong[] {
  const byId = new Map(units.map((unit) => [unit.unitId, unit]));
  return standing.flatMap((invoice) => {
    const { unitId, period, total } = invoice;
    const unit = byId.get(unitId);
    if (!unit) return [];
    const { name: unitName, holders, joint = [], inUse = period } = unit;
    const charged = window && common(period, window);
    const inForce = charged && inUse && common(charged, inUse);
    const partsOf = (some: readonly Holder[]) => (inForce ? within(some, inForce) : []);
    const own = [...holders, ...joint].filter((one) => isFor(invoice, one, knownAs));
    const theirs = partsOf(own).map(({ days }) => days);
    if (without(period, theirs).length === 0) return [];
    const owed = partsOf(holders);
    // That somebody was deleted from the list does not say that they never owed it.
    if (inForce && own.length === 0 && owed.length === 0) return [];
    const recharges = owed
      .map((part) => ({
        unitId,
        unitName,
        ...part,
        amount: prorated(total, period, part.days),
      }))
      .filter(({ amount }) => amount > 0);
    return { invoice, unitName, recharges };
  });
}
