/** A payer has deleted their login. */

import type { Tx } from "#backbone";
import type { StatementDoc } from "../bank-files/model.ts";
import { STATEMENTS } from "../bank-files/repository.ts";
import type { InvoiceDoc } from "../invoices/model.ts";
import { invoiceWords } from "../invoices/pdf/words.ts";
import { findSettings, INVOICES } from "../invoices/repository.ts";
import { type AccountDoc, changed } from "../payers/account.ts";
import type { ItemDoc } from "../payers/item.ts";
import { replacing } from "../payers/load.ts";
import type { ReceiptDoc } from "../payers/receipt.ts";
import { RECEIPTS } from "../payers/receipts.ts";
import { ACCOUNTS, ITEMS } from "../payers/repository.ts";
import type { OwesIn } from "./keep-payers.ts";

/** What managers have written about a payer's money may name the payer. */
async function eraseNotes(tx: Tx<"billing">, accountId: string): Promise<void> {
  const items = tx.collection<ItemDoc>(ITEMS);
  const own = await items.find({ accountId }, { projection: { withdrawn: 1 } }).toArray();
  await items.updateMany({ accountId }, { $set: { note: null, iban: null } });
  await tx
    .collection<ReceiptDoc>(RECEIPTS)
    .updateMany({ _id: { $in: own.map(({ _id }) => _id) } }, { $set: { note: null } });
  await tx
    .collection<StatementDoc>(STATEMENTS)
    .updateMany(
      { _id: { $in: own.flatMap(({ withdrawn }) => withdrawn?.statementId ?? []) } },
      { $set: { "withdrawal.reason": "" }, $inc: { version: 1 } },
    );
}

/** The account and its balance stay. It keeps only the name and address that the law keeps on its newest invoice, and the postal address of somebody who goes on paying. */
export async function forgetInAccounts(
  tx: Tx<"billing">,
  userId: string,
  owesIn: OwesIn,
): Promise<void> {
  const accounts = tx.collection<AccountDoc>(ACCOUNTS);
  await accounts.updateMany({ rejectedIds: userId }, { $pull: { rejectedIds: userId } });
  for (const account of await accounts.find({ payerId: userId }).toArray()) {
    const { _id: accountId, buildingId } = account;
    const newest = await tx
      .collection<InvoiceDoc>(INVOICES)
      .findOne({ accountId, number: { $type: "string" } }, { sort: { issuedAt: -1 } });
    const { name, address } = newest?.buyer ?? {
      name: invoiceWords((await findSettings(tx, buildingId)).language).formerResident,
      address: "",
    };
    const postal = account.hasPostalAddress &&
      (await owesIn(buildingId)) && { address: account.address, hasPostalAddress: true };
    const nobody = {
      payerId: null,
      email: null,
      ibans: [],
      names: [],
      marks: [],
      hasPostalAddress: false,
    };
    await accounts.bulkWrite([
      replacing(
        changed(account, { ...nobody, name, address, isEdited: true, ...postal }, tx.now),
      ),
    ]);
    await eraseNotes(tx, accountId);
  }
}
