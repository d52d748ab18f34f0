import { DateTime } from "luxon";
import type { Tx } from "#backbone";
import { checkVersion, NotFoundError, newId } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import type { InvoiceDoc } from "../../invoicing/model.ts";
import { findInvoice, findManaged, findSettings } from "../../invoicing/repository.ts";
import { saveSettled } from "../../invoicing/save-settled.ts";
import { postEntry } from "../../ledger.ts";
import { DayAheadError } from "../errors.ts";
import {
  entryOfReceipt,
  newReceipt,
  type ReceiptDoc,
  reverse,
  viewReceipt,
} from "../receipt.ts";
import { RECEIPTS, receipts } from "../repository.ts";

/** Writes the receipt, its invoice and the ledger entry atomically. */
async function book(
  tx: Tx<"billing">,
  { receipt, invoice }: { receipt: ReceiptDoc; invoice: InvoiceDoc },
) {
  const { _id, ...fields } = receipt;
  await tx
    .collection<ReceiptDoc>(RECEIPTS)
    .updateOne({ _id }, { $set: fields }, { upsert: true });
  await saveSettled(tx, invoice);
  await postEntry(tx, entryOfReceipt(receipt, invoice));
  return viewReceipt(receipt);
}

export const createReceipt = implement(
  "billing.createReceipt",
  async ({ params, actor, ifMatch, store }) => {
    const { id, way, day, amount, note = null } = params;
    return store.inTransaction(async (tx) => {
      const invoice = await findManaged(tx, { id, actor, ifMatch });
      const { house } = await findSettings(tx, invoice.buildingId);
      const today = DateTime.fromJSDate(tx.now, { zone: house.timeZone }).toISODate();
      if (today !== null && day > today) throw new DayAheadError(today);
      const received = { way, day, note, recordedBy: actor.userId };
      return book(
        tx,
        newReceipt(
          newId(),
          invoice,
          { ...received, ...(amount !== undefined && { amount }) },
          tx.now,
        ),
      );
    });
  },
);

export const listReceipts = implement(
  "billing.listReceipts",
  async ({ params, actor, store: { db } }) => {
    const { _id: invoiceId } = await findInvoice(db, params.id, actor);
    return findPage(receipts(db), { invoiceId }, params, viewReceipt);
  },
);

export const reverseReceipt = implement(
  "billing.reverseReceipt",
  async ({ params: { id, reason }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const receipt = await tx.collection<ReceiptDoc>(RECEIPTS).findOne({ _id: id });
      if (!receipt || !isManagerOf(actor, receipt.buildingId))
        throw new NotFoundError("The receipt");
      checkVersion(receipt, ifMatch);
      const about = { id: receipt.invoiceId, actor, ifMatch: undefined };
      return book(tx, reverse(receipt, await findManaged(tx, about), reason, tx.now));
    }),
);
