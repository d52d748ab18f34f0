/** Erases personal data from payer accounts when a payer deletes their user account. */

import type { Tx } from "#backbone";
import { withAccountChanges } from "../../books/payers/account.ts";
import { toReplaceOperation } from "../../books/payers/load.ts";
import { receipts } from "../../books/payers/receipts.ts";
import { accounts, items } from "../../books/payers/repository.ts";
import { statements } from "../../documents/bank-files/repository.ts";
import { invoiceWords } from "../../documents/invoices/pdf/words.ts";
import { findSettings, invoices } from "../../documents/invoices/repository.ts";
import type { StillOwesFees } from "./keep-payers.ts";

/**
 * Erases the managers' notes and reasons about an account's payments, because they may name the payer. Also erases the
 * IBANs on these payments.
 */
async function eraseNotes(tx: Tx<"billing">, accountId: string): Promise<void> {
  const accountItems = await items(tx)
    .find({ accountId }, { projection: { withdrawn: 1 } })
    .toArray();
  await items(tx).updateMany({ accountId }, { $set: { note: null, iban: null } });
  await receipts(tx).updateMany(
    { _id: { $in: accountItems.map(({ _id }) => _id) } },
    { $set: { note: null } },
  );
  await statements(tx).updateMany(
    {
      _id: { $in: accountItems.flatMap(({ withdrawn }) => withdrawn?.statementId ?? []) },
    },
    { $set: { "withdrawal.reason": "" }, $inc: { version: 1 } },
  );
}

/**
 * Unlinks a deleted user's payer accounts, and erases their contact data. Each account keeps its balance, and gets the
 * name and address from its newest invoice, which must be retained by law. A payer who still owes fees also keeps the
 * postal address that a manager has set.
 */
export async function forgetInAccounts(
  tx: Tx<"billing">,
  userId: string,
  stillOwesFees: StillOwesFees,
): Promise<void> {
  await accounts(tx).updateMany(
    { rejectedIds: userId },
    { $pull: { rejectedIds: userId } },
  );
  for (const account of await accounts(tx).find({ payerId: userId }).toArray()) {
    const { _id: accountId, buildingId } = account;
    const newestInvoice = await invoices(tx).findOne(
      { accountId, number: { $type: "string" } },
      { sort: { issuedAt: -1 } },
    );
    const { name, address } = newestInvoice?.buyer ?? {
      name: invoiceWords((await findSettings(tx, buildingId)).language).formerResident,
      address: "",
    };
    const postalAddress = account.hasPostalAddress &&
      (await stillOwesFees(buildingId)) && {
        address: account.address,
        hasPostalAddress: true,
      };
    const erasedFields = {
      payerId: null,
      email: null,
      ibans: [],
      names: [],
      marks: [],
      hasPostalAddress: false,
    };
    await accounts(tx).bulkWrite([
      toReplaceOperation(
        withAccountChanges(
          account,
          { ...erasedFields, name, address, isEdited: true, ...postalAddress },
          tx.now,
        ),
      ),
    ]);
    await eraseNotes(tx, accountId);
  }
}
