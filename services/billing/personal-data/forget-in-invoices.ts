/** A payer or a provider has deleted their account. */

import type { Tx } from "#backbone";
import type { InvoiceDoc } from "../invoices/model.ts";
import { invoiceWords } from "../invoices/pdf/words.ts";
import { findSettings, INVOICES } from "../invoices/repository.ts";
import { residentOf } from "../invoices/settings.ts";
import type { OwesIn } from "./keep-payers.ts";

/** Issued invoices must by law be retained with name and address; only their link to the account is removed. */
export async function forgetInInvoices(
  tx: Tx<"billing">,
  userId: string,
  owesIn: OwesIn,
): Promise<void> {
  await forgetInDrafts(tx, userId, owesIn);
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

/** No law keeps what was never issued: drafts, also discarded ones. Their amounts remain for the manager, and so does a fee that is still owed. */
async function forgetInDrafts(
  tx: Tx<"billing">,
  userId: string,
  owesIn: OwesIn,
): Promise<void> {
  const invoices = tx.collection<InvoiceDoc>(INVOICES);
  const drafts = await invoices.find({ payerId: userId, number: null }).toArray();
  for (const { _id, buildingId, language, runId, status } of drafts) {
    if (runId && status === "draft" && (await owesIn(buildingId))) continue;
    const settings = await findSettings(tx, buildingId);
    const buyer = residentOf(settings, invoiceWords(language).formerResident);
    await invoices.updateOne({ _id }, { $set: { buyer, note: null, updatedAt: tx.now } });
  }
}
