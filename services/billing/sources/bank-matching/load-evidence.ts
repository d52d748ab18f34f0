/**
 * Loads the clues that show which payer each incoming transfer belongs to. The number of database queries does not
 * depend on the number of transfers.
 */

import type { AccountDoc } from "../../books/payers/account.ts";
import { OUTSTANDING_EXPRESSION, type ReadContext } from "../../books/payers/balances.ts";
import type { AccountBook } from "../../books/payers/book.ts";
import { isSameName } from "../../books/payers/name-words.ts";
import {
  type AccountsTx,
  accounts,
  UNPAID_FILTER,
} from "../../books/payers/repository.ts";
import type { TransferDoc } from "../../documents/bank-files/model.ts";
import type { NeighbourBuilding } from "../../documents/bank-files/shared-account.ts";
import { computeOutstanding, type InvoiceDoc } from "../../documents/invoices/model.ts";
import { invoices } from "../../documents/invoices/repository.ts";
import type { Evidence } from "./evidence.ts";
import { sumUnpaidAmounts } from "./matching.ts";
import type { Mentions } from "./mentions.ts";
import { PayerNames } from "./payer-names.ts";

/** The total and the unpaid amount (`rest`) that one or more invoices of a payer account have. */
interface InvoiceAmounts {
  accountId: string;
  total: number;
  rest: number;
}

const listAccountIds = (
  invoiceList: readonly Pick<InvoiceDoc, "accountId">[],
): string[] => invoiceList.flatMap(({ accountId }) => accountId ?? []);

/**
 * Returns true if a credit quotes an invoice's reference, pays exactly its unpaid amount, and either has no sender's
 * name or the buyer's name. Most credits are like that. Their match is certain, so the caller doesn't load data about
 * other payers for them.
 */
const isClearMatch = (
  { name, amount }: TransferDoc,
  mentions: Mentions | undefined,
): boolean =>
  mentions?.referencedInvoices.some(
    (invoice) =>
      computeOutstanding(invoice) === amount &&
      (!name || isSameName(name, invoice.buyer.name)),
  ) === true;

const loadPayers = (
  tx: AccountsTx,
  buildingIds: readonly string[],
): Promise<AccountDoc[]> =>
  accounts(tx)
    .find(
      { buildingId: { $in: buildingIds } },
      { projection: { name: 1, buildingId: 1 } },
    )
    .toArray();

/**
 * Loads the amounts of two groups of invoices: any payer's invoices whose unpaid amount is one of `amounts`, and the
 * invoices of the given accounts whose total is one of `amounts`, even if they are paid.
 */
function loadInvoicesByAmount(
  { db, session }: ReadContext,
  buildingIds: readonly string[],
  accountIds: readonly string[],
  amounts: number[],
): Promise<InvoiceAmounts[]> {
  const $or = [
    {
      buildingId: { $in: buildingIds },
      ...UNPAID_FILTER,
      $expr: { $in: [OUTSTANDING_EXPRESSION, amounts] },
    },
    { accountId: { $in: accountIds }, kind: "invoice", total: { $in: amounts } },
  ];
  const _id = { accountId: "$accountId", total: "$total", rest: OUTSTANDING_EXPRESSION };
  return invoices(db)
    .aggregate<InvoiceAmounts>(
      [{ $match: { $or } }, { $group: { _id } }, { $replaceWith: "$_id" }],
      session ? { session } : {},
    )
    .toArray();
}

/**
 * Loads the data that is needed to identify the payers of incoming transfers (credits), and returns a function that
 * builds the evidence for one credit. `accountBook` must already hold the mentioned invoices, and the building's payer
 * accounts with the senders' IBANs.
 * @param buildings all buildings that share the bank account, beginning with the credits' own building
 */
export async function loadEvidence(
  tx: AccountsTx & ReadContext,
  accountBook: AccountBook,
  buildings: readonly NeighbourBuilding[],
  credits: readonly TransferDoc[],
  mentionsById: ReadonlyMap<string, Mentions>,
): Promise<(credit: TransferDoc, mentions: Mentions) => Evidence> {
  const amounts = credits
    .filter((credit) => !isClearMatch(credit, mentionsById.get(credit._id)))
    .map(({ amount }) => amount);
  const buildingIds = buildings.map(({ _id }) => _id);
  const accountIds = new Set([
    ...accountBook.accounts.all.map(({ _id }) => _id),
    ...[...mentionsById.values()].flatMap((mentions) => mentions.accountIds),
  ]);
  const [payers, matchingInvoices] =
    amounts.length > 0 && (accountIds.size > 0 || buildings.length > 1)
      ? [
          await loadPayers(tx, buildingIds),
          await loadInvoicesByAmount(tx, buildingIds, [...accountIds], amounts),
        ]
      : [[], []];
  const buildingTexts = buildings.map(({ house }) => `${house.name} ${house.address}`);
  const payerNames = new PayerNames(payers, buildingTexts.join(" "));
  const neighbourPayerIds = new Set(
    payers.flatMap(({ _id, buildingId }) => (buildingId === buildingIds[0] ? [] : _id)),
  );
  const invoicesByUnpaidAmount = Map.groupBy(matchingInvoices, ({ rest }) => rest);
  const invoicesByAccount = Map.groupBy(matchingInvoices, ({ accountId }) => accountId);
  const debts = Map.groupBy(accountBook.listOpenDebts(), ({ accountId }) => accountId);
  return (
    credit,
    {
      ownInvoices,
      referencedInvoices,
      joinedInvoices,
      quotedAccountIds = [],
      accountIds: ibanAccountIds,
    },
  ) => {
    const { name, text, amount } = credit;
    const senderAccountIds = payerNames.findSender(name ?? "");
    // Somebody who pays in two buildings has a payer account in each, and only one of them may have the IBAN. So
    // accounts in other buildings with the sender's name count as having the IBAN too.
    const sameNameAccountIds =
      ibanAccountIds.length > 0
        ? senderAccountIds.filter((id) => neighbourPayerIds.has(id))
        : [];
    const iban =
      ownInvoices.length > 0
        ? ibanAccountIds.filter((id) => accountBook.accounts.find(id))
        : [...new Set([...ibanAccountIds, ...sameNameAccountIds])];
    // The amount fits a payer if it equals their total debt, or the total of any of their invoices. Paid invoices count
    // too, because a standing order may arrive before the month's invoice is issued.
    const isUsualAmount = (id: string): boolean =>
      sumUnpaidAmounts(debts.get(id) ?? []) === amount ||
      (invoicesByAccount.get(id) ?? []).some(({ total }) => total === amount);
    const paysAllMentioned =
      sumUnpaidAmounts(ownInvoices.map(({ _id }) => accountBook.getDebt(_id))) === amount;
    return {
      byReference: [...listAccountIds(referencedInvoices), ...quotedAccountIds],
      byInvoiceNumber: listAccountIds(
        ownInvoices.filter((invoice) => !referencedInvoices.includes(invoice)),
      ),
      byNumberWithoutSpace: listAccountIds(joinedInvoices),
      byIban: iban,
      bySenderName: senderAccountIds,
      isSenderElsewhere:
        senderAccountIds.length > 0 &&
        senderAccountIds.every((id) => neighbourPayerIds.has(id)),
      byNameInText: payerNames.findInText(text),
      byAmount: [
        ...listAccountIds(invoicesByUnpaidAmount.get(amount) ?? []),
        ...[...iban, ...quotedAccountIds].filter(isUsualAmount),
        ...listAccountIds(ownInvoices).filter(
          (id) => paysAllMentioned || isUsualAmount(id),
        ),
      ],
    };
  };
}
