/**
 * Decides whether an earning is paid from the building's bank account or through the payment provider. This depends on
 * which account received the customer's money.
 */
import type { Tx } from "#backbone";
import { payments } from "../card-payments/repository.ts";
import { findActiveAccounts } from "../connected-accounts/accounts.ts";
import { loadUnpaidReturnAmount } from "../payers/provider-invoices.ts";
import { computeNetEarning, type EarningDoc } from "./model.ts";

export interface PayoutSources {
  byBank: EarningDoc[];
  /**
   * The earnings to transfer through the payment provider. `destination` is its id for the service provider's connected
   * account.
   */
  byTransfer: { earning: EarningDoc; destination: string }[];
}

/**
 * Divides the earnings into those to pay from the building's bank account and those to transfer through the payment
 * provider. An earning is in neither list in two cases:
 * - The customer's bank has taken the payment back, and the customer has not paid again.
 * - The payment was meant to be forwarded to the service provider's Stripe account, which is not active now. The
 *   building never got that money, so it doesn't pay by bank.
 * @param avoidsTransfers true if a manager has chosen to pay from the building's bank account instead of by transfer
 */
export async function groupByPayoutSource(
  tx: Tx<"billing">,
  dueEarnings: readonly EarningDoc[],
  { avoidsTransfers = false } = {},
): Promise<PayoutSources> {
  const customerPayments = await payments(tx)
    .find({ _id: { $in: dueEarnings.map(({ paymentId }) => paymentId) } })
    .toArray();
  const accounts = await findActiveAccounts(
    tx,
    dueEarnings.map(({ providerUserId }) => providerUserId),
  );
  const sources: PayoutSources = { byBank: [], byTransfer: [] };
  for (const earning of dueEarnings) {
    const payment = customerPayments.find(({ _id }) => _id === earning.paymentId);
    const account = accounts.find(
      ({ _id, provider }) =>
        _id === earning.providerUserId && provider === payment?.provider?.name,
    );
    if (payment?.returnedAmount) {
      if ((await loadUnpaidReturnAmount(tx, payment._id)) === 0)
        sources.byBank.push(earning);
    } else if (avoidsTransfers) sources.byBank.push(earning);
    else if (
      account &&
      payment?.provider?.account === undefined &&
      computeNetEarning(earning) > 0
    )
      sources.byTransfer.push({ earning, destination: account.ref });
    else if (!payment?.isForTransfer) sources.byBank.push(earning);
  }
  return sources;
}
