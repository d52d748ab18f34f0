import { checkVersion, NotFoundError, newId } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { ReceiptReversedError } from "../../../books/payers/errors.ts";
import { hideNote, type ItemDoc, newItem } from "../../../books/payers/item.ts";
import { loadAccountBookWithInvoice } from "../../../books/payers/load-book.ts";
import { loadInvoiceDebts } from "../../../books/payers/provider-invoices.ts";
import {
  newReceipt,
  type ReceiptDoc,
  viewReceipt,
} from "../../../books/payers/receipt.ts";
import { receipts } from "../../../books/payers/receipts.ts";
import { items } from "../../../books/payers/repository.ts";
import { NothingToPayError } from "../../../documents/invoices/errors.ts";
import {
  findInvoice,
  findManagedInvoice,
  findSettings,
} from "../../../documents/invoices/repository.ts";
import { checkDay } from "../../../documents/invoices/settings.ts";
import { checkNotDuplicate, recordManualItem, reverseManualItem } from "../record.ts";

export const createReceipt = implement(
  "billing.createReceipt",
  async ({ params, actor, ifMatch, store }) => {
    const { id, way: paymentMethod, day, note = null } = params;
    return store.inTransaction(async (tx) => {
      const storedInvoice = await findManagedInvoice(tx, { id, actor, ifMatch });
      checkDay(day, await findSettings(tx, storedInvoice.buildingId), tx.now);
      const { book: accountBook, invoice } = await loadAccountBookWithInvoice(
        tx,
        storedInvoice,
      );
      const receiptFields = {
        way: paymentMethod,
        day,
        note,
        amount: params.amount,
        recordedBy: actor.userId,
      };
      const receipt = newReceipt(newId(), invoice, receiptFields, tx.now);
      const { _id, buildingId, currency, amount } = receipt;
      const { accountId } = await loadInvoiceDebts(tx, accountBook, invoice);
      if (!accountId) throw new NothingToPayError();
      const itemFields = {
        _id,
        buildingId,
        accountId,
        currency,
        amount,
        way: paymentMethod,
        day,
        note,
      };
      const item = newItem({ ...itemFields, isManual: true }, tx.now);
      // A similar receipt is no duplicate if the same manager has recorded it for another invoice, because that manager
      // knows that these are two payments.
      const isSeparatePayment = async (similarItem: ItemDoc): Promise<boolean> => {
        const earlierReceipt = await receipts(tx).findOne({ _id: similarItem._id });
        return (
          earlierReceipt?.recordedBy === actor.userId && earlierReceipt.invoiceId !== id
        );
      };
      await checkNotDuplicate(tx, accountBook, item, params, isSeparatePayment);
      await receipts(tx).insertOne(receipt);
      await recordManualItem(tx, accountBook, item, invoice);
      return viewReceipt(receipt);
    });
  },
);

export const listReceipts = implement(
  "billing.listReceipts",
  async ({ params, actor, store: { db } }) => {
    const { _id: invoiceId } = await findInvoice(db, params.id, actor);
    return findPage(receipts(db), { invoiceId }, params, (receipt) =>
      viewReceipt(hideNote(receipt, actor)),
    );
  },
);

export const reverseReceipt = implement(
  "billing.reverseReceipt",
  async ({ params: { id, reason }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const loadReceipt = () => receipts(tx).findOne({ _id: id });
      const receipt = await loadReceipt();
      if (!receipt || !isManagerOf(actor, receipt.buildingId))
        throw new NotFoundError("The receipt");
      checkVersion(receipt, ifMatch);
      const invoiceRequest = { id: receipt.invoiceId, actor, ifMatch: undefined };
      const invoice = await findManagedInvoice(tx, invoiceRequest);
      const item = await items(tx).findOne({ _id: id });
      if (!item || receipt.status === "reversed") throw new ReceiptReversedError();
      await reverseManualItem(tx, item, reason, invoice);
      return viewReceipt((await loadReceipt()) as ReceiptDoc);
    }),
);
