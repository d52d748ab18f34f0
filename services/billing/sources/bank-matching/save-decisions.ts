/** Saves the decisions about bank transfers that a `TransferBooker` has collected, with all that follows from them. */
import { outgoing } from "../../books/ledger/accounts.ts";
import { type Entry, postEntries } from "../../books/ledger/postings.ts";
import { commitAccountBook } from "../../books/payers/commit-book.ts";
import { toReplaceOperation } from "../../books/payers/load.ts";
import { transfers } from "../../documents/bank-files/repository.ts";
import {
  getBookedAmount,
  loadBuildingsWithSameIban,
  updateSharedCopies,
} from "../../documents/bank-files/shared-account.ts";
import { findSettings } from "../../documents/invoices/repository.ts";
import { buildMatchBillsJob, isBankDebit } from "../job-bills/debits.ts";
import { reopenBills } from "../job-bills/settle.ts";
import { offsetRelinkedRecords } from "./bank-account.ts";
import { buildDecisionEntry } from "./entries.ts";
import type { TransferBooker } from "./transfer-booker.ts";

/**
 * Writes the changed transfers and payer accounts, and posts the ledger entries.
 * @throws BookedElsewhereError if another building with the same bank account has booked the same money
 */
export async function saveDecisions(booker: TransferBooker): Promise<void> {
  const { tx, accountBook } = booker;
  await updateOtherBuildings(booker);
  await commitAccountBook(tx, accountBook);
  const entries = [...booker.newTransferEntries, ...linkToInvoices(booker)];
  const [transfer] = booker.transfers.changed;
  if (!transfer) return;
  await transfers(tx).bulkWrite(booker.transfers.changed.map(toReplaceOperation));
  await postEntries(tx, entries);
  await offsetRelinkedRecords(tx, transfer.buildingId, booker.relinkedRecordIds);
  await updateBills(booker, entries);
}

async function updateOtherBuildings(booker: TransferBooker): Promise<void> {
  const { tx, previousBookedAmounts } = booker;
  const changes = [...previousBookedAmounts]
    .map(([id, before]) => ({ transfer: booker.transfers.get(id), before }))
    .filter(({ transfer, before }) => getBookedAmount(transfer) !== before);
  if (!changes[0]) return;
  const settings = await findSettings(tx, changes[0].transfer.buildingId);
  await updateSharedCopies(tx, await loadBuildingsWithSameIban(tx, settings), changes);
}

/**
 * Gives each transfer the first invoice that it pays. Call it after all allocations are made.
 * @returns the ledger entries of the pending postings, which name those invoices too
 */
function linkToInvoices(booker: TransferBooker): Entry[] {
  const { accountBook, pendingPostings } = booker;
  const allocationsByItem = Map.groupBy(
    accountBook.allocations.all.filter(
      ({ target, amount }) => amount > 0 && target.type === "invoice",
    ),
    ({ itemId }) => itemId,
  );
  return pendingPostings.map(({ transfer, posting, itemId }) => {
    const invoice = accountBook.invoices.find(
      allocationsByItem.get(itemId)?.[0]?.target.id ?? "",
    );
    if (invoice && !posting.part)
      booker.transfers.put({
        ...booker.transfers.get(transfer._id),
        invoiceId: invoice._id,
      });
    return buildDecisionEntry(transfer, { subject: invoice?.subject, ...posting });
  });
}

/** Reopens the bills whose debits are no expenses any more, and looks for bills that the new expenses pay. */
async function updateBills(
  { tx, pendingPostings }: TransferBooker,
  entries: readonly Entry[],
): Promise<void> {
  const releasedDebits = pendingPostings.flatMap(({ transfer, posting }) =>
    posting.what === "released" && posting.account === outgoing(transfer.buildingId)
      ? transfer
      : [],
  );
  if (releasedDebits[0])
    await reopenBills(
      tx,
      releasedDebits[0].buildingId,
      releasedDebits.map(({ _id }) => _id),
    );
  const debitEntry = entries.find(({ buildingId, lines }) =>
    isBankDebit(buildingId, lines),
  );
  if (debitEntry)
    await tx.schedule(buildMatchBillsJob(debitEntry.buildingId, debitEntry.cause));
}
