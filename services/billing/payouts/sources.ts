/** Decides from where each earning is paid: from where the customer's money is. */
import type { Tx } from "#backbone";
import { payments } from "../card-payments/repository.ts";
import { activeAccounts } from "../connected-accounts/accounts.ts";
import { loadUnpaidReturnAmount } from "../payers/sales.ts";
import { type EarningDoc, netOf } from "./model.ts";

export interface Sources {
  byBank: EarningDoc[];
  /** `destination`: the payment provider's id for the connected account. */
  byTransfer: { earning: EarningDoc; destination: string }[];
}

/**
 * An earning whose payment was taken back is in neither list until the customer has paid again.
 * Nor is one that was charged for a transfer, while the provider's account takes none: the building never got that money.
 * @param avoidsTransfers a manager has chosen to pay from the building's bank account anyway
 */
export async function bySource(
  tx: Tx<"billing">,
  due: readonly EarningDoc[],
  { avoidsTransfers = false } = {},
): Promise<Sources> {
  const found = await payments(tx)
    .find({ _id: { $in: due.map(({ paymentId }) => paymentId) } })
    .toArray();
  const accounts = await activeAccounts(
    tx,
    due.map(({ providerUserId }) => providerUserId),
  );
  const sources: Sources = { byBank: [], byTransfer: [] };
  for (const earning of due) {
    const payment = found.find(({ _id }) => _id === earning.paymentId);
    const account = accounts.find(
      ({ _id, provider }) =>
        _id === earning.providerUserId && provider === payment?.provider?.name,
    );
    if (payment?.returnedAmount) {
      if ((await loadUnpaidReturnAmount(tx, payment._id)) === 0)
        sources.byBank.push(earning);
    } else if (avoidsTransfers) sources.byBank.push(earning);
    else if (account && payment?.provider?.account === undefined && netOf(earning) > 0)
      sources.byTransfer.push({ earning, destination: account.ref });
    else if (!payment?.isForTransfer) sources.byBank.push(earning);
  }
  return sources;
}
