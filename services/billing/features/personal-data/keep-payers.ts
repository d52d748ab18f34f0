/** Keeps an owner or tenant as a payer when they delete their user account, because they still owe the fees. */
import type { Call, Tx } from "#backbone";
import { accounts } from "../../books/payers/repository.ts";
import type { Holder } from "../../sources/house-fees/holders.ts";
import { feeUnits } from "../../sources/house-fees/repository.ts";

/** Returns whether the person still owns, rents or pays for a unit in the building. */
export type StillOwesFees = (buildingId: string) => Promise<boolean>;

/**
 * Unlinks a deleted user from the lists of payers that managers have entered for units, by moving their id from
 * `payerId` to `formerPayerId`. An entry that has ended also loses its name and address. It stays in the list, so that
 * its days are not charged to the next payer.
 */
export async function keepPayers(
  tx: Tx<"billing">,
  call: Call,
  userId: string,
): Promise<StillOwesFees> {
  const units = feeUnits(tx);
  const today = tx.now.toISOString().slice(0, 10);
  const isCurrent = ({ to }: Holder): boolean => to === null || to >= today;
  const owingBuildingIds = new Set<string>();
  for (const unit of await units.find({ "holders.payerId": userId }).toArray()) {
    const { _id, buildingId } = unit;
    const account = await accounts(tx).findOne({ buildingId, payerId: userId });
    const holders = (unit.holders ?? []).map((holder): Holder => {
      if (holder.payerId !== userId) return holder;
      const { from, to, name, address } = holder;
      const anonymousHolder = {
        payerId: null,
        formerPayerId: userId,
        name: null,
        address: null,
        from,
        to,
      };
      if (!isCurrent(holder)) return anonymousHolder;
      owingBuildingIds.add(buildingId);
      return { ...anonymousHolder, name: name ?? account?.name ?? null, address };
    });
    await units.updateOne({ _id }, { $set: { holders } });
  }
  return async (buildingId) => {
    if (owingBuildingIds.has(buildingId)) return true;
    const { people } = await call("residency.occupancy", { buildingId });
    // Checks both ids, because the residency service may not have handled the deletion yet.
    return people.some(
      (person) =>
        person.until === null &&
        person.relation !== "family" &&
        [person.userId, person.formerUserId].includes(userId),
    );
  };
}
