/**
 * Loads the invoices and payer accounts that incoming transfers mention. The number of database queries does not depend
 * on the number of transfers.
 */

import type { AccountDoc } from "../../books/payers/account.ts";
import type { AccountBook } from "../../books/payers/book.ts";
import { loadAccounts, loadInto } from "../../books/payers/load.ts";
import { type AccountsTx, accounts } from "../../books/payers/repository.ts";
import type { TransferDoc } from "../../documents/bank-files/model.ts";
import type { InvoiceDoc } from "../../documents/invoices/model.ts";
import { invoices } from "../../documents/invoices/repository.ts";
import {
  findMentions,
  listPossibleNumbers,
  listReferences,
  type Mentions,
} from "./mentions.ts";
import { loadQuotedAccounts } from "./quoted-accounts.ts";

/**
 * Finds the invoices and payer accounts that each credit refers to by a payment reference, an invoice number or the
 * sender's IBAN. The building's own invoices and accounts are loaded into `accountBook`, the in-memory copy of the
 * payer accounts.
 * @returns the mentions of each credit, by the credit's id
 */
export async function loadMentions(
  tx: AccountsTx,
  accountBook: AccountBook,
  [buildingId, ...neighbourIds]: readonly [buildingId: string, ...neighbourIds: string[]],
  credits: readonly TransferDoc[],
): Promise<Map<string, Mentions>> {
  const foundInvoices = await invoices(tx)
    .find({
      $or: [
        { reference: { $in: credits.flatMap(listReferences) } },
        {
          number: { $in: credits.flatMap(({ text }) => listPossibleNumbers(text)) },
          buildingId: { $in: [buildingId, ...neighbourIds] },
        },
      ],
    })
    .toArray();
  const { ownInvoices = [], otherInvoices = [] } = Object.groupBy(
    foundInvoices.filter(({ reference }) => reference !== null),
    (invoice) => (invoice.buildingId === buildingId ? "ownInvoices" : "otherInvoices"),
  );
  accountBook.invoices.load(ownInvoices);
  const byReference = new Map<string, InvoiceDoc[]>();
  for (const invoice of [...ownInvoices, ...otherInvoices])
    for (const key of [invoice.reference ?? "", invoice.number ?? ""])
      byReference.set(key, [...(byReference.get(key) ?? []), invoice]);
  const ibans = { $in: credits.flatMap(({ iban }) => iban ?? []) };
  await loadInto(tx, accounts, accountBook.accounts, { buildingId, ibans });
  const listQuotedAccounts = await loadQuotedAccounts(
    tx,
    [buildingId, ...neighbourIds],
    credits,
  );
  const listOwnQuotedIds = (credit: TransferDoc): string[] =>
    listQuotedAccounts(credit).flatMap((account) =>
      account.buildingId === buildingId ? account._id : [],
    );
  await loadAccounts(tx, accountBook, [
    ...ownInvoices.flatMap(({ accountId }) => accountId ?? []),
    ...credits.flatMap(listOwnQuotedIds),
  ]);
  const neighbourAccounts = await loadNeighbourAccounts(tx, neighbourIds, ibans);
  const candidates = [...accountBook.accounts.all, ...neighbourAccounts];
  return new Map(
    credits.map((credit) => {
      const accountIds = candidates.flatMap((account) =>
        credit.iban !== null && account.ibans.includes(credit.iban) ? account._id : [],
      );
      const mentions = findMentions(credit, {
        invoices: byReference,
        otherBuildingIds: neighbourIds,
        accountIds,
      });
      const quotedAccountIds = listOwnQuotedIds(credit);
      const mentionsOtherBuilding =
        mentions.mentionsOtherBuilding ||
        listQuotedAccounts(credit).length > quotedAccountIds.length;
      return [
        credit._id,
        {
          ...mentions,
          mentionsOtherBuilding,
          ...(mentions.ownInvoices.length === 0 && { quotedAccountIds }),
        },
      ];
    }),
  );
}

/**
 * Loads the payer accounts with these IBANs in the other buildings that share the bank account. They must stay
 * unchanged, so they are not added to the `AccountBook`, which may modify and save any account that it holds.
 */
const loadNeighbourAccounts = async (
  tx: AccountsTx,
  neighbourIds: readonly string[],
  ibans: { $in: string[] },
): Promise<AccountDoc[]> =>
  neighbourIds.length === 0
    ? []
    : accounts(tx)
        .find({ buildingId: { $in: neighbourIds }, ibans })
        .toArray();
