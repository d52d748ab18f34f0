/** Undoes the decisions about bank transfers. */
import type { Tx } from "#backbone";
import { bank, cash, outgoing } from "../../books/ledger/accounts.ts";
import { getNetAmount, type ItemDoc, toSignedAmount } from "../../books/payers/item.ts";
import {
  loadAccounts,
  loadAllocations,
  loadInto,
  loadItems,
} from "../../books/payers/load.ts";
import { restoreReceipts } from "../../books/payers/receipts.ts";
import type { TransferDoc } from "../../documents/bank-files/model.ts";
import { transfers } from "../../documents/bank-files/repository.ts";
import {
  loadBuildingsWithSameIban,
  loadUnbookedAmounts,
} from "../../documents/bank-files/shared-account.ts";
import { findSettings, invoices } from "../../documents/invoices/repository.ts";
import type { DecisionPosting } from "./entries.ts";
import { forgetIban } from "./learn-ibans.ts";
import { saveDecisions } from "./save-decisions.ts";
import { TransferBooker } from "./transfer-booker.ts";

const UNDECIDED_FIELDS = {
  status: "open",
  invoiceId: null,
  parts: [],
  confirms: [],
  pairId: null,
} satisfies Partial<TransferDoc>;

export async function undoAndSave(tx: Tx<"billing">, id: string): Promise<TransferDoc> {
  const booker = new TransferBooker(tx);
  await loadInto(tx, transfers, booker.transfers, { _id: id });
  const { doubt, amount } = booker.transfers.get(id);
  await undoDecision(booker, id);
  if (doubt?.reason === "booked_twice" && amount > 0)
    await ignoreIfBookedElsewhere(booker, id);
  await saveDecisions(booker);
  return booker.transfers.get(id);
}

/**
 * Marks a reopened transfer as ignored if another building with the same bank account has booked all of it, so that
 * no manager is asked to decide about it again.
 */
async function ignoreIfBookedElsewhere(
  booker: TransferBooker,
  id: string,
): Promise<void> {
  const transfer = booker.transfers.get(id);
  const settings = await findSettings(booker.tx, transfer.buildingId);
  const otherBuildings = await loadBuildingsWithSameIban(booker.tx, settings);
  if ((await loadUnbookedAmounts(booker.tx, otherBuildings, [transfer]))(transfer) === 0)
    booker.ignore(id, { held: "elsewhere" });
}

/**
 * Undoes the decision about a transfer, which becomes open again. For a returned credit or the debit that reversed
 * it, both transfers become open.
 */
export async function undoDecision(booker: TransferBooker, id: string): Promise<void> {
  const { accountBook } = booker;
  const {
    pairId,
    confirms = [],
    amount,
    isCash,
    difference = 0,
  } = booker.transfers.get(id);
  if (pairId) {
    await undoReturn(booker, id, pairId);
    return undoDecision(booker, amount > 0 ? id : pairId);
  }
  const items = await loadTransferItems(booker, id);
  const transfer = booker.update(id, {
    ...UNDECIDED_FIELDS,
    ...(isCash && { isCash: false }),
    ...(difference !== 0 && { difference: 0 }),
  });
  if (confirms.length > 0) booker.move(transfer, "released", bank, difference - amount);
  if (difference !== 0) booker.move(transfer, "difference", outgoing, -difference);
  if (isCash) booker.move(transfer, "released", cash, -amount);
  for (const [index, item] of items.entries()) {
    if (!item.isManual) undoItem(booker, transfer, "released", item, index);
    const matchedItem = accountBook.items.get(item._id);
    accountBook.items.put({ ...matchedItem, transferId: null, iban: null });
    await forgetIban(booker.tx, accountBook, matchedItem, transfer.name);
  }
}

/**
 * Undoes all ledger entries of a transfer because its statement is withdrawn (imported by mistake), including the
 * posting to the bank account. If the transfer is a reversal or a reversed credit, its counterpart is restored to its
 * state before the two were paired.
 */
export async function withdrawTransfer(
  booker: TransferBooker,
  id: string,
): Promise<void> {
  const { status, pairId, amount, statementId } = booker.transfers.get(id);
  if (status === "new") return;
  if (pairId) {
    await undoReturn(booker, id, pairId);
    const { pairId: _, ...unpairedTransfer } = booker.transfers.get(pairId);
    booker.transfers.put(unpairedTransfer);
  }
  for (const item of await loadTransferItems(booker, id))
    if (!item.isManual)
      booker.accountBook.items.put({
        ...item,
        withdrawn: { transferId: id, statementId },
      });
  await undoDecision(booker, id);
  booker.move(booker.transfers.get(id), "withdrawn", bank, amount);
}

/**
 * Undoes the return of a credit. The debit becomes open again, and the credit's receipts are restored and pay their
 * invoices again.
 */
async function undoReturn(
  booker: TransferBooker,
  id: string,
  pairId: string,
): Promise<void> {
  const { tx, accountBook, transfers: loadedTransfers } = booker;
  await loadInto(tx, transfers, loadedTransfers, { _id: pairId });
  const [debitId, creditId] =
    loadedTransfers.get(id).amount < 0 ? [id, pairId] : [pairId, id];
  const { parts = [], reopened: reopenedIds = [], fee } = loadedTransfers.get(debitId);
  // Take only the most recently changed receipts, because a credit that was returned more than once may have older
  // receipts too.
  const items = (await loadItems(tx, accountBook, { transferId: creditId }))
    .sort((a, b) => b.updatedAt.getTime() - a.updatedAt.getTime())
    .slice(0, parts.length);
  await loadAccounts(
    tx,
    accountBook,
    items.map(({ accountId }) => accountId),
  );
  await loadInto(tx, invoices, accountBook.invoices, { _id: { $in: reopenedIds } });
  const invoicesToRepay = reopenedIds.flatMap(
    (invoiceId) => accountBook.invoices.find(invoiceId) ?? [],
  );
  const transfer = booker.update(debitId, {
    ...UNDECIDED_FIELDS,
    ...(fee && { fee: 0 }),
  });
  booker.update(creditId, {
    status: items.length > 0 ? "matched" : "open",
    invoiceId: invoicesToRepay[0]?._id ?? null,
    pairId: null,
  });
  if (fee) booker.move(transfer, "released", outgoing, fee);
  for (const [index, { returnedOn: _, ...item }] of items.entries()) {
    accountBook.items.put(item);
    const amount = accountBook.restore(item._id, item.amount);
    const [paidInvoice] = invoicesToRepay.filter(
      ({ _id }) => accountBook.allocate(item._id, _id) > 0,
    );
    const postingFields = {
      ...booker.describePayer(item),
      amount,
      subject: paidInvoice?.subject,
    };
    booker.post(transfer, { what: "released", part: index + 1, ...postingFields });
  }
  const manualItemIds = items.flatMap(({ _id, isManual }) => (isManual ? _id : []));
  if (manualItemIds.length > 0) await restoreReceipts(tx, manualItemIds);
}

/**
 * Loads the receipts or repayments that a matched transfer is booked as, together with their payer accounts and
 * allocations.
 */
export async function loadTransferItems(
  booker: TransferBooker,
  transferId: string,
): Promise<ItemDoc[]> {
  const { tx, accountBook } = booker;
  if (booker.transfers.get(transferId).status !== "matched") return [];
  await loadItems(tx, accountBook, { transferId });
  const items = accountBook.items.all.filter(
    (item) => item.transferId === transferId && getNetAmount(item) > 0,
  );
  await loadAccounts(
    tx,
    accountBook,
    items.map(({ accountId }) => accountId),
  );
  await loadAllocations(
    tx,
    accountBook,
    items.map(({ _id }) => _id),
  );
  return items;
}

export function undoItem(
  booker: TransferBooker,
  transfer: TransferDoc,
  kind: DecisionPosting["what"],
  item: ItemDoc,
  index: number,
): void {
  const { accountBook } = booker;
  const { subject } =
    accountBook.invoices.find(
      accountBook.listAllocations(item._id).at(-1)?.target.id ?? "",
    ) ?? {};
  if (kind === "returned") accountBook.takeBack(item._id);
  else accountBook.cancel(item._id);
  const posting = {
    what: kind,
    ...booker.describePayer(item),
    amount: -toSignedAmount(item),
    part: index,
    subject,
  };
  booker.post(transfer, posting);
}
