/** Works out how much of a bank debit can still pay a bill. */
import type { DbOrTx } from "#shared/mongo/collection";
import { postings } from "../../books/ledger/postings.ts";
import type { TransferDoc } from "../../documents/bank-files/model.ts";
import { sumAmounts } from "../../documents/bank-files/parsed-statement.ts";
import { sumBookedAmounts } from "../../documents/bank-files/shared-account.ts";
import { jobBills } from "./repository.ts";

/**
 * Returns a function that tells how much of one of these debits has paid no bill yet.
 * @param listCopies gives a debit's copies in the buildings that share the bank account. What those have booked, or
 * have used for their bills, is deducted too.
 */
export async function loadUnusedAmounts(
  source: DbOrTx,
  debits: readonly TransferDoc[],
  listCopies: (debit: TransferDoc) => TransferDoc[] = () => [],
): Promise<(debit: TransferDoc) => number> {
  if (debits.length === 0) return () => 0;
  const listIds = (debit: TransferDoc) =>
    [debit, ...listCopies(debit)].map(({ _id }) => _id);
  const ids = { $in: debits.flatMap(listIds) };
  const lines = await postings(source)
    .find({ "subject.id": ids }, { projection: { entryId: 1, subject: 1 } })
    .toArray();
  const idsByEntry = new Map(lines.map(({ entryId, subject }) => [entryId, subject.id]));
  const paidBy = { $in: [...idsByEntry.keys()] };
  const bills = await jobBills(source)
    .find({ status: "paid", $or: [{ paidBy }, { "debits.transferId": ids }] })
    .toArray();
  const matchedIds = new Set(bills.map((bill) => idsByEntry.get(bill.paidBy ?? "")));
  const shares = Map.groupBy(
    bills.flatMap((bill) => bill.debits ?? []),
    ({ transferId }) => transferId,
  );
  return (debit) => {
    if (listIds(debit).some((id) => matchedIds.has(id))) return 0;
    const used = sumAmounts(listIds(debit).flatMap((id) => shares.get(id) ?? []));
    return Math.max(0, -debit.amount - used - sumBookedAmounts(listCopies(debit)));
  };
}
