/**
 * Links a bank transfer to outstanding records. If their sums differ, the bank is right: a record that can be undone is
 * replaced by the transfer, and for any other the difference is booked.
 */
import type { Tx } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { loadAccounts, loadInto } from "../../../books/payers/load.ts";
import { items } from "../../../books/payers/repository.ts";
import {
  TransferAmountError,
  TransferSettledError,
} from "../../../documents/bank-files/errors.ts";
import { type TransferDoc, viewTransfer } from "../../../documents/bank-files/model.ts";
import { sumAmounts } from "../../../documents/bank-files/parsed-statement.ts";
import { findSettings, invoices } from "../../../documents/invoices/repository.ts";
import { hasSameDirection } from "../../../sources/bank-matching/compare.ts";
import {
  applyDecision,
  loadManagedTransfer,
  reopenPaidBill,
  settleWithWaitingDebits,
} from "../../../sources/bank-matching/decide.ts";
import { assign, confirm } from "../../../sources/bank-matching/decisions.ts";
import {
  type Candidate,
  isSameRecordedMoney,
  loadOutstandingRecords,
} from "../../../sources/bank-matching/outstanding.ts";
import type { TransferBooker } from "../../../sources/bank-matching/transfer-booker.ts";
import { undoAndSave } from "../../../sources/bank-matching/undo.ts";
import { loadBillForCorrection } from "../../../sources/job-bills/settle-manually.ts";
import { reverseManualItem } from "../record.ts";

/** @throws NotFoundError unless each id is that of an outstanding record in the transfer's direction */
async function loadChosenRecords(
  tx: Tx<"billing">,
  transfer: TransferDoc,
  ids: readonly string[],
): Promise<Candidate[]> {
  const settings = await findSettings(tx, transfer.buildingId);
  const records = (await loadOutstandingRecords(tx, settings)).filter(
    (record) => ids.includes(record.id) && hasSameDirection(transfer, record),
  );
  const hasOverlap = records.some((a) =>
    records.some((b) => a !== b && isSameRecordedMoney(a.id, b.id)),
  );
  if (records.length < new Set(ids).size || hasOverlap)
    throw new NotFoundError("The recorded payment");
  return records;
}

/** Reverses one payer's receipts or repayments, and books the transfer in their place, on the same invoices. */
async function replaceItems(
  booker: TransferBooker,
  { _id, amount }: TransferDoc,
  records: readonly Candidate[],
): Promise<void> {
  const { tx, accountBook } = booker;
  const [accountId, ...otherIds] = new Set(records.map((record) => record.accountId));
  if (!accountId || otherIds.length > 0)
    throw new TransferAmountError("nothing says whose record has the wrong amount");
  const ids = records.map(({ id }) => id);
  for (const item of await items(tx)
    .find({ _id: { $in: ids } })
    .toArray())
    await reverseManualItem(tx, item, item.note);
  const invoiceIds = records.flatMap((record) => record.invoiceIds ?? []);
  await loadAccounts(tx, accountBook, [accountId]);
  await loadInto(tx, invoices, accountBook.invoices, { _id: { $in: invoiceIds } });
  assign(booker, _id, [{ accountId, amount: Math.abs(amount), invoiceIds }]);
}

/** Returns whether the record is a paid bill that the debit could settle if the recorded payment were undone. */
const canSettleAgain = ({ day }: TransferDoc, { bill, amount }: Candidate): boolean =>
  bill?.amount === -amount && !bill.isDisputed && day >= bill.orderedOn;

export const confirmTransfer = implement(
  "billing.confirmTransfer",
  ({ params: { id, recordedIds, difference = 0 }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const transfer = await loadManagedTransfer(tx, { id, actor, ifMatch });
      if (transfer.confirms?.length || transfer.pairId || transfer.status === "new")
        throw new TransferSettledError(transfer.status);
      const records = await loadChosenRecords(tx, transfer, recordedIds);
      const actualDifference = transfer.amount - sumAmounts(records);
      if (difference !== actualDifference)
        throw new TransferAmountError(
          `the records add up to another amount. To book that, send ${actualDifference} as difference`,
        );
      if (transfer.status === "matched") await undoAndSave(tx, id);
      const request = { id, actor, ifMatch: undefined };
      if (
        difference === 0 ||
        !records.every((record) => canSettleAgain(transfer, record))
      )
        return applyDecision(tx, "confirm", request, (booker) =>
          difference !== 0 && records.some(({ accountId }) => accountId)
            ? replaceItems(booker, transfer, records)
            : confirm(booker, id, records),
        );
      const payment = { transferIds: [id], isPaidInFull: true, discount: difference };
      for (const { id } of records) {
        const bill = await loadBillForCorrection(tx, "bill_settled", { ...request, id });
        await settleWithWaitingDebits(tx, await reopenPaidBill(tx, bill), payment);
      }
      return viewTransfer(await loadManagedTransfer(tx, request));
    }),
);
