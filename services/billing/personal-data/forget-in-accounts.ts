/** A payer has deleted their login. */

import type { Tx } from "#backbone";
import { statements } from "../bank-files/repository.ts";
import { invoiceWords } from "../invoices/pdf/words.ts";
import { findSettings, invoices } from "../invoices/repository.ts";
import { changed } from "../payers/account.ts";
import { replacing } from "../payers/load.ts";
import { receipts } from "../payers/receipts.ts";
import { accounts, items } from "../payers/repository.ts";
import type { OwesIn } from "./keep-payers.ts";

/** What managers have written about a payer's money may name the payer. */
async function eraseNotes(tx: Tx<"billing">, accountId: string): Promise<void> {
  const own = await items(tx)
    .find({ accountId }, { projection: { withdrawn: 1 } })
    .toArray();
  await items(tx).updateMany({ accountId }, { $set: { note: null, iban: null } });
  await receipts(tx).updateMany(
    { _id: { $in: own.map(({ _id }) => _id) } },
    { $set: { note: null } },
  );
  await statements(tx).updateMany(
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
  await accounts(tx).updateMany(
    { rejectedIds: userId },
    { $pull: { rejectedIds: userId } },
  );
  for (const account of await accounts(tx).find({ payerId: userId }).toArray()) {
    const { _id: accountId, buildingId } = account;
    const newest = await invoices(tx).findOne(
      { accountId, number: { $type: "string" } },
      { sort: { issuedAt: -1 } },
    );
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
    await accounts(tx).bulkWrite([
      replacing(
        changed(account, { ...nobody, name, address, isEdited: true, ...postal }, tx.now),
      ),
    ]);
    await eraseNotes(tx, accountId);
  }
}
