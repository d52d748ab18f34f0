import type { HandlersOf, Tx } from "#backbone";
import { receipts } from "../../books/payers/receipts.ts";
import { forgetPayer } from "../../documents/card-payments/forget.ts";
import { connectedAccounts } from "../../sources/connected-accounts/repository.ts";
import { removeUserFromBills } from "../../sources/job-bills/repository.ts";
import {
  earnings,
  payoutAccounts,
  payoutRuns,
} from "../../sources/payouts/repository.ts";
import { forgetInAccounts } from "./forget-in-accounts.ts";
import { forgetInInvoices } from "./forget-in-invoices.ts";
import { keepPayers } from "./keep-payers.ts";

export const onUserDeleted = {
  /**
   * Erases a deleted user's personal data, except what accounting must keep, such as amounts and the name on an issued
   * invoice. These records lose their link to the user account.
   */
  "user.deleted": {
    batch: false,
    handle: async ({ payload: { userId } }, tx, { call }) => {
      const stillOwesFees = await keepPayers(tx, call, userId);
      await forgetPayer(tx, userId);
      await removeUserFromBills(tx, userId);
      await forgetInInvoices(tx, userId, stillOwesFees);
      await forgetInAccounts(tx, userId, stillOwesFees);
      await forgetInPayouts(tx, userId);
      await receipts(tx).updateMany(
        { recordedBy: userId },
        { $set: { recordedBy: null } },
      );
    },
  },
} satisfies HandlersOf<"billing">;

/** Payout records keep the payee for accounting; their link to the user account is removed. */
async function forgetInPayouts(tx: Tx<"billing">, userId: string): Promise<void> {
  await payoutAccounts(tx).deleteOne({ _id: userId });
  await connectedAccounts(tx).deleteOne({ _id: userId });
  await earnings(tx).updateMany(
    { providerUserId: userId },
    { $set: { providerUserId: null } },
  );
  await payoutRuns(tx).updateMany(
    { "payouts.providerUserId": userId },
    { $set: { "payouts.$[theirs].providerUserId": null } },
    {
      arrayFilters: [{ "theirs.providerUserId": userId }],
    },
  );
}
