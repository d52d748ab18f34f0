/**
 * The ledger entries for marketplace jobs. A customer's payment is split into the service provider's earning and the
 * commission.
 */
import type { Tx } from "#backbone";
import { commission, payable, receivable } from "../../books/ledger/accounts.ts";
import { credit, debit, postEntry } from "../../books/ledger/postings.ts";
import { payments } from "../../documents/card-payments/repository.ts";
import { computeNetEarning, type EarningDoc } from "./model.ts";

type EarningAmounts = Pick<EarningDoc, "amount" | "commission">;

export const postEarning = (tx: Tx<"billing">, earning: EarningDoc) =>
  postEarningEntry(
    tx,
    earning,
    `job.earned/${earning._id}/${earning.version}`,
    earning,
    1,
  );
/**
 * Reverses the ledger entry of an earning, for example when the job is disputed. The money stays on the customer's
 * ledger account until it is decided who gets it.
 */
export const postEarningReversal = (tx: Tx<"billing">, earning: EarningDoc) =>
  postEarningEntry(
    tx,
    earning,
    `job.reversed/${earning._id}/${earning.version}`,
    earning,
    -1,
  );
/**
 * Reverses the refunded part of an earning in the ledger. If that part was already paid out, the service provider now
 * owes it.
 */
export const postEarningRefund = (
  tx: Tx<"billing">,
  earning: EarningDoc,
  refundedAmounts: EarningAmounts,
  refundId: string,
) => postEarningEntry(tx, earning, `job.returned/${refundId}`, refundedAmounts, -1);

async function postEarningEntry(
  tx: Tx<"billing">,
  { paymentId, providerId, currency, buildingId, quoteId }: EarningDoc,
  cause: string,
  amounts: EarningAmounts,
  sign: 1 | -1,
): Promise<void> {
  const payment = await payments(tx).findOne({ _id: paymentId });
  // If the payment document is missing, the customer's ledger account is unknown. The payment's id then serves as the
  // account, so that the amount is noticed when the ledger is reconciled.
  const customerAccount = receivable(payment?.account ?? paymentId);
  const lines = [
    debit(customerAccount, sign * amounts.amount),
    credit(payable(providerId), sign * computeNetEarning(amounts)),
    credit(commission, sign * amounts.commission),
  ];
  const subject = { type: "quote" as const, id: quoteId };
  await postEntry(tx, { cause, lines, currency, buildingId, subject });
}
