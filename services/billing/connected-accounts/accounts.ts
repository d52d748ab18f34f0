/** Decides which account at the payment provider takes a payment. */
import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import type { PaymentDoc, ProviderName } from "../card-payments/model.ts";
import type { AccountRef } from "../card-payments/provider.ts";
import { AccountRestrictedError } from "./errors.ts";
import type { ConnectedDoc } from "./model.ts";
import { connected } from "./repository.ts";

/**
 * Once a building has had an active account, its money never goes to the installation's, where it would be pooled with
 * that of other owners.
 * @throws AccountRestrictedError
 */
export async function accountToCharge(
  db: Db,
  provider: ProviderName,
  { buildingId, isForTransfer }: PaymentDoc,
): Promise<AccountRef> {
  if (isForTransfer) return undefined;
  const account = await connected(db).findOne({ _id: buildingId, provider });
  if (account?.status === "restricted") throw new AccountRestrictedError();
  return account?.status === "active" ? account.ref : undefined;
}

/** The accounts of these service providers' users that take transfers. */
export const activeAccounts = (
  tx: Tx<"billing">,
  userIds: readonly (string | null)[],
): Promise<ConnectedDoc[]> =>
  connected(tx)
    .find({ _id: { $in: userIds.flatMap((id) => id ?? []) }, status: "active" })
    .toArray();
