import { checkVersion, NotFoundError, newId } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { NothingToPayError } from "../../invoices/errors.ts";
import { findInvoice, findManaged, findSettings } from "../../invoices/repository.ts";
import { checkDay } from "../../invoices/settings.ts";
import { upToDate } from "../../payers/adopt.ts";
import { ReceiptReversedError } from "../../payers/errors.ts";
import { hideNote, type ItemDoc, newItem } from "../../payers/item.ts";
import { bookOf } from "../../payers/open.ts";
import { newReceipt, type ReceiptDoc, viewReceipt } from "../../payers/receipt.ts";
import { receipts } from "../../payers/receipts.ts";
import { items } from "../../payers/repository.ts";
import { debtsOf } from "../../payers/sales.ts";
import { bookManual, checkIsNew, reverseManual } from "../record.ts";

export const createReceipt = implement(
  "billing.createReceipt",
  async ({ params, actor, ifMatch, store }) => {
    const { id, way, day, note = null } = params;
    return store.inTransaction(async (tx) => {
      const stored = await findManaged(tx, { id, actor, ifMatch });
      checkDay(day, await findSettings(tx, stored.buildingId), tx.now);
      const { book, invoice } = await bookOf(tx, stored);
      const received = {
        way,
        day,
        note,
        amount: params.amount,
        recordedBy: actor.userId,
      };
      const receipt = newReceipt(newId(), invoice, received, tx.now);
      const { _id, buildingId, currency, amount } = receipt;
      const { accountId } = await debtsOf(tx, book, invoice);
      if (!accountId) throw new NothingToPayError();
      const about = { _id, buildingId, accountId, currency, amount, way, day, note };
      const item = newItem({ ...about, isManual: true }, tx.now);
      // Somebody who marks two invoices as paid knows that these are two payments.
      const isOther = async (twin: ItemDoc): Promise<boolean> => {
        const first = await receipts(tx).findOne({ _id: twin._id });
        return first?.recordedBy === actor.userId && first.invoiceId !== id;
      };
      await checkIsNew(tx, book, item, params, isOther);
      await receipts(tx).insertOne(receipt);
      await bookManual(tx, book, item, invoice);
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
      const read = () => receipts(tx).findOne({ _id: id });
      const receipt = await read();
      if (!receipt || !isManagerOf(actor, receipt.buildingId))
        throw new NotFoundError("The receipt");
      checkVersion(receipt, ifMatch);
      const about = { id: receipt.invoiceId, actor, ifMatch: undefined };
      const [invoice] = await upToDate(tx, [await findManaged(tx, about)]);
      const item = await items(tx).findOne({ _id: id });
      if (!item || receipt.status === "reversed") throw new ReceiptReversedError();
      await reverseManual(tx, item, reason, invoice);
      return viewReceipt((await read()) as ReceiptDoc);
    }),
);
