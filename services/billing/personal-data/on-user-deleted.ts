import type { HandlersOf, Tx } from "#backbone";
import { forgetPayer } from "../card-payments/forget.ts";
import type { ConnectedDoc } from "../connected-accounts/model.ts";
import { CONNECTED } from "../connected-accounts/repository.ts";
import { forgetInBills } from "../job-bills/repository.ts";
import type { ReceiptDoc } from "../payers/receipt.ts";
import { RECEIPTS } from "../payers/receipts.ts";
import type { EarningDoc } from "../payouts/model.ts";
import { ACCOUNTS, EARNINGS, RUNS } from "../payouts/repository.ts";
import type { AccountDoc, RunDoc } from "../payouts/run.ts";
import { forgetInAccounts } from "./forget-in-accounts.ts";
import { forgetInInvoices } from "./forget-in-invoices.ts";
import { keepPayers } from "./keep-payers.ts";

export const onUserDeleted = {
  /** Amounts are kept for accounting, but unlinked from the person. */
  "user.deleted": {
    batch: false,
    handle: async ({ payload: { userId } }, tx, { call }) => {
      const owesIn = await keepPayers(tx, call, userId);
      await forgetPayer(tx, userId);
      await forgetInBills(tx, userId);
      await forgetInInvoices(tx, userId, owesIn);
      await forgetInAccounts(tx, userId, owesIn);
      await forgetInPayouts(tx, userId);
      await tx
        .collection<ReceiptDoc>(RECEIPTS)
        .updateMany({ recordedBy: userId }, { $set: { recordedBy: null } });
    },
  },
} satisfies HandlersOf<"billing">;

/** Payout records keep the payee for accounting; their link to the user account is removed. */
async function forgetInPayouts(tx: Tx<"billing">, userId: string): Promise<void> {
  await tx.collection<AccountDoc>(ACCOUNTS).deleteOne({ _id: userId });
  await tx.collection<ConnectedDoc>(CONNECTED).deleteOne({ _id: userId });
  await tx
    .collection<EarningDoc>(EARNINGS)
    .updateMany({ providerUserId: userId }, { $set: { providerUserId: null } });
  await tx.collection<RunDoc>(RUNS).updateMany(
    { "payouts.providerUserId": userId },
    { $set: { "payouts.$[theirs].providerUserId": null } },
    {
      arrayFilters: [{ "theirs.providerUserId": userId }],
    },
  );
}
