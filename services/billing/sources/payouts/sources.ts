/**
 * Decides whether an earning is paid from the building's bank account or through the payment provider. This depends on
 * which account received the customer's money.
 */
import type { Tx } from "#backbone";
import type { DbOrTx } from "#shared/mongo/collection";
import { loadUnpaidReturnAmount } from "../../books/payers/provider-invoices.ts";
import type { PaymentDoc } from "../../documents/card-payments/model.ts";
import { payments } from "../../documents/card-payments/repository.ts";
import { findActiveAccounts } from "../connected-accounts/accounts.ts";
import { computeNetEarning, type EarningDoc } from "./model.ts";
import { payoutAccounts } from "./repository.ts";
import type { PayoutAccountDoc } from "./run.ts";

export interface PayoutSources {
  byBank: EarningDoc[];
  /**
   * The earnings to transfer through the payment provider. `destination` is its id for the service provider's connected
   * account.
   */
  byTransfer: { earning: EarningDoc; destination: string }[];
}

/** Returns whether the customer's bank has taken the payment back, and the customer has not paid again. */
export const hasUnpaidReturn = async (
  source: DbOrTx,
  { _id, returnedAmount }: PaymentDoc,
): Promise<boolean> =>
  Boolean(returnedAmount) && (await loadUnpaidReturnAmount(source, _id)) > 0;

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
      if (!(await hasUnpaidReturn(tx, payment))) sources.byBank.push(earning);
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

export const loadPayoutAccounts = (
  tx: Tx<"billing">,
  dueEarnings: readonly EarningDoc[],
): Promise<PayoutAccountDoc[]> =>
  payoutAccounts(tx)
    .find({
      _id: { $in: dueEarnings.flatMap(({ providerUserId }) => providerUserId ?? []) },
    })
    .toArray();

/**
 * Returns the due earnings that a manager may pay from the building's bank account, because the payment provider (such
 * as Stripe) has rejected their transfer. Only earnings whose service provider has entered a bank account qualify.
 */
export async function findPayableByBank(
  tx: Tx<"billing">,
  dueEarnings: readonly EarningDoc[],
  rejections: ReadonlyMap<string, string>,
): Promise<EarningDoc[]> {
  const rejectedEarnings = dueEarnings.filter(({ _id }) => rejections.has(_id));
  const { byBank } = await groupByPayoutSource(tx, rejectedEarnings, {
    avoidsTransfers: true,
  });
  const userIds = (await loadPayoutAccounts(tx, byBank)).map(({ _id }) => _id);
  return byBank.filter(({ providerUserId }) => userIds.includes(providerUserId ?? ""));
}
