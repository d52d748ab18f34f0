/** A payer or a provider has deleted their account. */
import type { Tx } from "#backbone";
import { FEE_UNITS, type FeeUnitDoc } from "../house-fees/repository.ts";
import type { InvoiceDoc } from "../invoices/model.ts";
import { invoiceWords } from "../invoices/pdf/words.ts";
import { findSettings, INVOICES } from "../invoices/repository.ts";
import { residentOf } from "../invoices/settings.ts";

/** Issued invoices must by law be retained with name and address; only their link to the account is removed. */
export async function forgetInInvoices(tx: Tx<"billing">, userId: string): Promise<void> {
  await forgetHolder(tx, userId);
  await forgetInDrafts(tx, userId);
  const invoices = tx.collection<InvoiceDoc>(INVOICES);
  await invoices.updateMany(
    { payerId: userId },
    { $set: { payerId: null }, $inc: { version: 1 } },
  );
  await invoices.updateMany(
    { "soldBy.userId": userId },
    { $set: { "soldBy.userId": null }, $inc: { version: 1 } },
  );
}

/** The days remain, so that they are not charged to the next holder. */
async function forgetHolder(tx: Tx<"billing">, userId: string): Promise<void> {
  const nobody = {
    "holders.$[gone].payerId": null,
    "holders.$[gone].name": null,
    "holders.$[gone].address": null,
  };
  await tx
    .collection<FeeUnitDoc>(FEE_UNITS)
    .updateMany(
      { "holders.payerId": userId },
      { $set: nobody, $unset: { "holders.$[gone].email": "" } },
      { arrayFilters: [{ "gone.payerId": userId }] },
    );
}

/** No law keeps what was never issued: drafts, also discarded ones. Their amounts remain for the manager. */
async function forgetInDrafts(tx: Tx<"billing">, userId: string): Promise<void> {
  const invoices = tx.collection<InvoiceDoc>(INVOICES);
  const drafts = await invoices.find({ payerId: userId, number: null }).toArray();
  for (const { _id, buildingId, language } of drafts) {
    const settings = await findSettings(tx, buildingId);
    const buyer = residentOf(settings, invoiceWords(language).formerResident);
    await invoices.updateOne({ _id }, { $set: { buyer, note: null, updatedAt: tx.now } });
  }
}
