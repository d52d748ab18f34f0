/** An owner or tenant who deletes their login goes on owing the fees. */
import type { Call, Tx } from "#backbone";
import type { Holder } from "../house-fees/holders.ts";
import { feeUnits } from "../house-fees/repository.ts";
import { accounts } from "../payers/repository.ts";

/** Whether the person still has a flat in the building. */
export type OwesIn = (buildingId: string) => Promise<boolean>;

/** Removes the login from the payers that a manager has entered. Past days keep no name, but stay, so that they are not charged to the next payer. */
export async function keepPayers(
  tx: Tx<"billing">,
  call: Call,
  userId: string,
): Promise<OwesIn> {
  const units = feeUnits(tx);
  const today = tx.now.toISOString().slice(0, 10);
  const lasts = ({ to }: Holder): boolean => to === null || to >= today;
  const entered = new Set<string>();
  for (const unit of await units.find({ "holders.payerId": userId }).toArray()) {
    const { _id, buildingId } = unit;
    const account = await accounts(tx).findOne({ buildingId, payerId: userId });
    const holders = (unit.holders ?? []).map((holder): Holder => {
      if (holder.payerId !== userId) return holder;
      const { from, to, name, address } = holder;
      const nobody = {
        payerId: null,
        formerPayerId: userId,
        name: null,
        address: null,
        from,
        to,
      };
      if (!lasts(holder)) return nobody;
      entered.add(buildingId);
      return { ...nobody, name: name ?? account?.name ?? null, address };
    });
    await units.updateOne({ _id }, { $set: { holders } });
  }
  return async (buildingId) => {
    if (entered.has(buildingId)) return true;
    const { people } = await call("residency.occupancy", { buildingId });
    // residency may not have handled the deletion yet.
    return people.some(
      (one) =>
        one.until === null &&
        one.relation !== "family" &&
        [one.userId, one.formerUserId].includes(userId),
    );
  };
}
