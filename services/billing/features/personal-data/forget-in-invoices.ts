/** Erases personal data from invoices when a payer or a service provider deletes their user account. */

import type { Tx } from "#backbone";
import { invoiceWords } from "../../documents/invoices/pdf/words.ts";
import { findSettings, invoices } from "../../documents/invoices/repository.ts";
import { toResidentBuyer } from "../../documents/invoices/settings.ts";
import type { StillOwesFees } from "./keep-payers.ts";

/**
 * Unlinks the user's invoices from their user account. Issued invoices keep the name and address, because the law
 * requires that they are retained.
 */
export async function forgetInInvoices(
  tx: Tx<"billing">,
  userId: string,
  stillOwesFees: StillOwesFees,
): Promise<void> {
  await forgetInDrafts(tx, userId, stillOwesFees);
  await invoices(tx).updateMany(
    { payerId: userId },
    { $set: { payerId: null }, $inc: { version: 1 } },
  );
  await invoices(tx).updateMany(
    { "soldBy.userId": userId },
    { $set: { "soldBy.userId": null }, $inc: { version: 1 } },
  );
}

/**
 * Erases the user's name, address and the note from drafts, including discarded ones, because no law requires keeping
 * them. The amounts stay. A fee draft is left unchanged if the person still owes fees in that building.
 */
async function forgetInDrafts(
  tx: Tx<"billing">,
  userId: string,
  stillOwesFees: StillOwesFees,
): Promise<void> {
  const drafts = await invoices(tx).find({ payerId: userId, number: null }).toArray();
  for (const { _id, buildingId, language, runId, status } of drafts) {
    if (runId && status === "draft" && (await stillOwesFees(buildingId))) continue;
    const settings = await findSettings(tx, buildingId);
    const buyer = toResidentBuyer(settings, invoiceWords(language).formerResident);
    await invoices(tx).updateOne(
      { _id },
      { $set: { buyer, note: null, updatedAt: tx.now } },
    );
  }
}
