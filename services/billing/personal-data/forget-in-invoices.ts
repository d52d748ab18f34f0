/** A payer or a provider has deleted their account. */

import type { Tx } from "#backbone";
import { invoiceWords } from "../invoices/pdf/words.ts";
import { findSettings, invoices } from "../invoices/repository.ts";
import { residentOf } from "../invoices/settings.ts";
import type { OwesIn } from "./keep-payers.ts";

/** Issued invoices must by law be retained with name and address; only their link to the account is removed. */
export async function forgetInInvoices(
  tx: Tx<"billing">,
  userId: string,
  owesIn: OwesIn,
): Promise<void> {
  await forgetInDrafts(tx, userId, owesIn);
  await invoices(tx).updateMany(
    { payerId: userId },
    { $set: { payerId: null }, $inc: { version: 1 } },
  );
  await invoices(tx).updateMany(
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
  const drafts = await invoices(tx).find({ payerId: userId, number: null }).toArray();
  for (const { _id, buildingId, language, runId, status } of drafts) {
    if (runId && status === "draft" && (await owesIn(buildingId))) continue;
    const settings = await findSettings(tx, buildingId);
    const buyer = residentOf(settings, invoiceWords(language).formerResident);
    await invoices(tx).updateOne(
      { _id },
      { $set: { buyer, note: null, updatedAt: tx.now } },
    );
  }
}
