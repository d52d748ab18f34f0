/** The hooks of payer accounts. */

import type { Tx } from "#backbone";
import type { ReceiptDoc } from "../books/receipt.ts";
import { RECEIPTS } from "../books/repository.ts";
import type { InvoiceDoc } from "../invoicing/model.ts";
import { invoiceWords } from "../invoicing/pdf/words.ts";
import { findSettings, INVOICES } from "../invoicing/repository.ts";
import type { MoneyHooks } from "../money-hooks.ts";
import type { StatementDoc } from "../statements/model.ts";
import { STATEMENTS } from "../statements/repository.ts";
import { type AccountDoc, changed } from "./account.ts";
import { receiveCard, returnCard } from "./cards.ts";
import type { ItemDoc } from "./item.ts";
import { replacing } from "./load.ts";
import { ACCOUNTS, ITEMS } from "./repository.ts";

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

/** The account and its balance stay. It keeps only the name and address that the law keeps on its newest invoice. */
async function forgotten(tx: Tx<"billing">, userId: string): Promise<void> {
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
    const nobody = {
      payerId: null,
      email: null,
      ibans: [],
      names: [],
      marks: [],
      hasPostalAddress: false,
    };
    await accounts.bulkWrite([
      replacing(changed(account, { ...nobody, name, address, isEdited: true }, tx.now)),
    ]);
    await eraseNotes(tx, accountId);
  }
}

export const payerHooks: MoneyHooks = {
  async paid(tx, payment) {
    if (payment.subject.type === "invoice") await receiveCard(tx, payment);
  },
  returned: returnCard,
  forgotten,
};
