/**
 * Handles the bills that a manager has settled in a release up to 1.9.0. Such a bill has no link to its debit, and the
 * link can't be added without guessing.
 */
import type { Tx } from "#backbone";
import { type PostingDoc, postings } from "../../books/ledger/postings.ts";
import { sumAmounts } from "../../documents/bank-files/parsed-statement.ts";
import { buildDebitFilter, hasSubsetWithSum } from "./debits.ts";
import type { BillDoc } from "./model.ts";

export const UNLINKED_FILTER = {
  paidBy: { $exists: false },
  debits: { $exists: false },
  paidOn: { $exists: false },
};

const sumUnmatchedDebits = async (tx: Tx<"billing">, bill: BillDoc): Promise<number> =>
  sumAmounts(
    await postings(tx)
      .find(buildDebitFilter(bill), { projection: { amount: 1 } })
      .toArray(),
  );

/**
 * Guesses whether undoing these bank debits has removed the bill's payment. Returns true if some undone debits to one
 * payee add up to the bill's amount, or if the remaining debits no longer cover all settled bills.
 */
export async function hasLostPayment(
  tx: Tx<"billing">,
  bill: BillDoc,
  withdrawnDebits: readonly PostingDoc[],
): Promise<boolean> {
  const candidates = withdrawnDebits.filter(
    ({ day, at }) => day >= bill.orderedOn && at <= bill.updatedAt,
  );
  return (
    [...Map.groupBy(candidates, ({ name }) => name).values()].some((payeeDebits) =>
      hasSubsetWithSum(payeeDebits, bill.amount),
    ) ||
    (candidates.length > 0 && (await sumUnmatchedDebits(tx, bill)) < 0)
  );
}
