/** Decides which account at the payment provider receives a payment. */
import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import type { PaymentDoc, ProviderName } from "../../documents/card-payments/model.ts";
import type { AccountRef } from "../../documents/card-payments/provider.ts";
import { AccountRestrictedError } from "./errors.ts";
import type { ConnectedAccountDoc } from "./model.ts";
import { connectedAccounts } from "./repository.ts";

/**
 * Returns the building's connected account (its own account at the payment provider) if that should receive the
 * payment. Returns undefined if the platform's account should receive it.
 * @throws AccountRestrictedError if the building's account is restricted. The payment is not redirected to the
 * platform's account, because the building's money would be mixed with that of other buildings.
 */
export async function findReceivingAccount(
  db: Db,
  provider: ProviderName,
  { buildingId, isForTransfer }: PaymentDoc,
): Promise<AccountRef> {
  if (isForTransfer) return undefined;
  const account = await connectedAccounts(db).findOne({ _id: buildingId, provider });
  if (account?.status === "restricted") throw new AccountRestrictedError();
  return account?.status === "active" ? account.ref : undefined;
}

/** Loads the active connected accounts of the service providers with these user ids. */
export const findActiveAccounts = (
  tx: Tx<"billing">,
  userIds: readonly (string | null)[],
): Promise<ConnectedAccountDoc[]> =>
  connectedAccounts(tx)
    .find({ _id: { $in: userIds.flatMap((id) => id ?? []) }, status: "active" })
    .toArray();
