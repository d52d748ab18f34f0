/** Payouts' hooks for refunds and personal data. There is no `paid` hook, because job events create the earnings. */
import type { ConnectedDoc } from "../connect/model.ts";
import { CONNECTED } from "../connect/repository.ts";
import type { MoneyHooks } from "../money-hooks.ts";
import { postReturned } from "./entries.ts";
import { afterRefunds, type EarningDoc } from "./model.ts";
import { ACCOUNTS, EARNINGS, RUNS } from "./repository.ts";
import type { AccountDoc, RunDoc } from "./run.ts";

export const payoutHooks: MoneyHooks = {
  async refunded(tx, payment, refund) {
    const earnings = tx.collection<EarningDoc>(EARNINGS);
    const before = await earnings.findOne({ paymentId: payment._id });
    const after = before && afterRefunds(before, payment, tx.now);
    if (!after || after === before) return;
    const { _id, ...fields } = after;
    await earnings.updateOne({ _id }, { $set: fields });
    if (before.status !== "payable" && before.status !== "paid_out") return;
    const back = {
      amount: before.amount - after.amount,
      commission: before.commission - after.commission,
    };
    await postReturned(tx, before, back, refund._id);
  },
  /** Payout records keep the payee for accounting; their link to the user account is removed. */
  async forgotten(tx, userId) {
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
  },
};
