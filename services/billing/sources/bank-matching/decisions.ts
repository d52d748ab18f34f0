/** Books what a bank transfer is, whether a manager or the automatic matching has decided it. */
import { newId } from "#backbone/basics";
import { bank, cash, outgoing } from "../../books/ledger/accounts.ts";
import { newItem, toSignedAmount } from "../../books/payers/item.ts";
import { loadAccounts, loadItems } from "../../books/payers/load.ts";
import { reverseReceipts } from "../../books/payers/receipts.ts";
import { sumAmounts } from "../../documents/bank-files/parsed-statement.ts";
import { learnIban } from "./learn-ibans.ts";
import type { TransferPart } from "./matching.ts";
import type { Candidate } from "./outstanding.ts";
import { computeReturnFee } from "./returns.ts";
import type { TransferBooker } from "./transfer-booker.ts";
import { loadTransferItems, undoItem } from "./undo.ts";

/**
 * Books a transfer on one or more payer accounts: a credit as receipts, and a debit as repayments. The accounts and
 * invoices of the parts must already be loaded into `accountBook`.
 */
export function assign(
  booker: TransferBooker,
  id: string,
  parts: readonly TransferPart[],
  isSure = true,
): void {
  const { accountBook } = booker;
  const transfer = booker.update(id, {
    status: "matched",
    invoiceId: parts.flatMap(({ invoiceIds }) => invoiceIds)[0] ?? null,
    parts: parts.map(({ accountId, amount }) => ({ accountId, amount })),
  });
  const { buildingId, currency, day, iban } = transfer;
  const isCredit = transfer.amount > 0;
  for (const [part, { accountId, amount, invoiceIds }] of parts.entries()) {
    const itemFields = {
      _id: newId(),
      buildingId,
      accountId,
      currency,
      amount,
      day,
      iban,
    };
    const item = newItem(
      {
        ...itemFields,
        ...(!isCredit && { kind: "repayment", side: "debt" }),
        way: "transfer",
        transferId: id,
      },
      accountBook.now,
    );
    accountBook.add(item, invoiceIds);
    const kind = isCredit ? "matched" : "repaid";
    const posting = {
      what: kind,
      ...booker.describePayer(item),
      amount: toSignedAmount(item),
      part,
    } as const;
    booker.post(transfer, posting, item._id);
    learnIban(accountBook, item._id, isSure);
  }
}

/**
 * Links a transfer to outstanding records. Those were already posted to the ledger's bank account, so their sum is
 * taken out of it again. If the transfer has another amount, the difference counts as money spent or saved.
 */
export async function confirm(
  booker: TransferBooker,
  id: string,
  records: readonly Candidate[],
): Promise<void> {
  const { accountBook } = booker;
  const confirms = records.map((record) => record.id);
  const parts = records.flatMap(({ accountId, amount }) =>
    accountId ? { accountId, amount: Math.abs(amount) } : [],
  );
  const difference = booker.transfers.get(id).amount - sumAmounts(records);
  const transfer = booker.update(id, {
    status: "matched",
    confirms,
    parts,
    ...(difference !== 0 && { difference }),
  });
  booker.move(transfer, "confirmed", bank, sumAmounts(records));
  if (difference !== 0) booker.move(transfer, "difference", outgoing, difference);
  if (parts.length === 0) return;
  const items = await loadItems(booker.tx, accountBook, { _id: { $in: confirms } });
  await loadAccounts(
    booker.tx,
    accountBook,
    parts.map(({ accountId }) => accountId),
  );
  for (const item of items) {
    accountBook.items.put({ ...item, transferId: id, iban: transfer.iban });
    learnIban(accountBook, item._id, true);
  }
}

/**
 * Books a transfer as the building's own cash. A credit is cash that was paid into the bank, and a debit is cash that
 * was withdrawn.
 */
export function bookAsCash(booker: TransferBooker, id: string): void {
  const transfer = booker.update(id, {
    status: "matched",
    parts: [],
    isCash: true,
  });
  booker.move(transfer, "cash", cash, transfer.amount);
}

/**
 * Books a debit as the return of an earlier credit. The credit's receipts are undone, so the debts that they had paid
 * are open again. If the debit is larger than the credit, the difference is booked as a bank fee.
 */
export async function bookReturn(
  booker: TransferBooker,
  debitId: string,
  creditId: string,
): Promise<void> {
  const { accountBook, transfers } = booker;
  const items = await loadTransferItems(booker, creditId);
  const fee = computeReturnFee(transfers.get(debitId), transfers.get(creditId));
  booker.update(creditId, {
    status: "returned",
    invoiceId: null,
    pairId: debitId,
  });
  const debit = booker.update(debitId, {
    status: "matched",
    pairId: creditId,
    parts: items.map(({ accountId, amount }) => ({ accountId, amount })),
    reopened: items.flatMap(({ _id }) =>
      accountBook
        .listAllocations(_id)
        .toReversed()
        .map(({ target }) => target.id),
    ),
    ...(fee > 0 && { fee }),
  });
  for (const [index, item] of items.entries()) {
    accountBook.items.put({ ...item, returnedOn: debit.day });
    undoItem(booker, debit, "returned", item, index);
  }
  if (fee > 0) booker.move(debit, "fee", outgoing, -fee);
  const manualItemIds = items.flatMap(({ _id, isManual }) => (isManual ? _id : []));
  if (manualItemIds.length > 0) await reverseReceipts(booker.tx, manualItemIds);
}
