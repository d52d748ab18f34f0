/** Ledger entries for jobs: a customer's payment is split between the provider and the platform. */
import type { Tx } from "#backbone";
import { payments } from "../card-payments/repository.ts";
import { commission, payable, receivable } from "../ledger/accounts.ts";
import { credit, debit, postEntry } from "../ledger/postings.ts";
import { type EarningDoc, netOf } from "./model.ts";

type Parts = Pick<EarningDoc, "amount" | "commission">;

export const postEarned = (tx: Tx<"billing">, earning: EarningDoc) =>
  post(tx, earning, `job.earned/${earning._id}/${earning.version}`, earning, 1);
/** Moves the earning back to the customer's account until it is decided who gets it. */
export const postReversed = (tx: Tx<"billing">, earning: EarningDoc) =>
  post(tx, earning, `job.reversed/${earning._id}/${earning.version}`, earning, -1);
/** Reverses the refunded part of an earning. If that was already paid out, the provider now owes it. */
export const postReturned = (
  tx: Tx<"billing">,
  earning: EarningDoc,
  back: Parts,
  refundId: string,
) => post(tx, earning, `job.returned/${refundId}`, back, -1);

async function post(
  tx: Tx<"billing">,
  { paymentId, providerId, currency, buildingId, quoteId }: EarningDoc,
  cause: string,
  parts: Parts,
  sign: 1 | -1,
): Promise<void> {
  const payment = await payments(tx).findOne({ _id: paymentId });
  // An unknown payment is posted to an account under its own id, which shows up in reconciliation.
  const customer = receivable(payment?.account ?? paymentId);
  const lines = [
    debit(customer, sign * parts.amount),
    credit(payable(providerId), sign * netOf(parts)),
    credit(commission, sign * parts.commission),
  ];
  const subject = { type: "quote" as const, id: quoteId };
  await postEntry(tx, { cause, lines, currency, buildingId, subject });
}
