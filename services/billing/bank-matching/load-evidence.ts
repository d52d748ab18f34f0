/** Collects the evidence about some credits, with the same few commands for any number of them. */

import type { TransferDoc } from "../bank-files/model.ts";
import { type InvoiceDoc, restOf } from "../invoices/model.ts";
import { invoices } from "../invoices/repository.ts";
import type { SettingsDoc } from "../invoices/settings.ts";
import type { AccountDoc } from "../payers/account.ts";
import type { Book } from "../payers/book.ts";
import { isSameName } from "../payers/name-words.ts";
import { ACCOUNTS, OWED, type Writer } from "../payers/repository.ts";
import { REST, type Reading } from "../payers/standing.ts";
import { accountIdsOf } from "./clues.ts";
import type { Evidence } from "./evidence.ts";
import { openOf } from "./matching.ts";
import type { Named } from "./named.ts";
import { PayerNames } from "./payer-names.ts";

/** The invoices of one account that have the same amounts. */
interface Fitting {
  accountId: string;
  total: number;
  rest: number;
}

const listAccountIds = (all: readonly Pick<InvoiceDoc, "accountId">[]): string[] =>
  all.flatMap(({ accountId }) => accountId ?? []);

/** Most credits quote their sender's own invoice and pay it. Nothing about other payers could change those. */
const isPlain = ({ name, amount }: TransferDoc, named: Named | undefined): boolean =>
  named?.checked.some(
    (one) => restOf(one) === amount && (!name || isSameName(name, one.buyer.name)),
  ) === true;

async function loadNames(
  tx: Writer,
  { _id: buildingId, house }: SettingsDoc,
): Promise<PayerNames> {
  const accounts = await tx
    .collection<AccountDoc>(ACCOUNTS)
    .find({ buildingId }, { projection: { name: 1 } })
    .toArray();
  return new PayerNames(accounts, `${house.name} ${house.address}`);
}

/** Anybody's invoices that lack one of the amounts, and all invoices of such an amount of the accounts in the book. */
function loadFitting(
  { db, session }: Reading,
  book: Book,
  buildingId: string,
  amounts: number[],
): Promise<Fitting[]> {
  const accountId = { $in: book.accounts.all.map(({ _id }) => _id) };
  const $or = [
    { buildingId, ...OWED, $expr: { $in: [REST, amounts] } },
    { accountId, kind: "invoice", total: { $in: amounts } },
  ];
  const _id = { accountId: "$accountId", total: "$total", rest: REST };
  return invoices(db)
    .aggregate<Fitting>(
      [{ $match: { $or } }, { $group: { _id } }, { $replaceWith: "$_id" }],
      session ? { session } : {},
    )
    .toArray();
}

/** The book has the named invoices and the accounts of the IBANs. */
export async function loadEvidence(
  tx: Writer & Reading,
  book: Book,
  settings: SettingsDoc,
  credits: readonly TransferDoc[],
  named: ReadonlyMap<string, Named>,
): Promise<(credit: TransferDoc, named: Named) => Evidence> {
  const amounts = credits
    .filter((one) => !isPlain(one, named.get(one._id)))
    .map(({ amount }) => amount);
  const [names, fitting] =
    amounts.length > 0 && book.accounts.all.length > 0
      ? [
          await loadNames(tx, settings),
          await loadFitting(tx, book, settings._id, amounts),
        ]
      : [new PayerNames([]), []];
  const byRest = Map.groupBy(fitting, ({ rest }) => rest);
  const byAccount = Map.groupBy(fitting, ({ accountId }) => accountId);
  const debts = Map.groupBy(book.debts(), ({ accountId }) => accountId);
  return (credit, { own, checked, joined, quoted = [] }) => {
    const { name, text, amount } = credit;
    const iban = accountIdsOf(book, credit);
    // A standing order may come before the month's invoice, so an amount that the payer was charged before fits too.
    const isUsual = (id: string): boolean =>
      openOf(debts.get(id) ?? []) === amount ||
      (byAccount.get(id) ?? []).some(({ total }) => total === amount);
    const paysAll = openOf(own.map(({ _id }) => book.debt(_id))) === amount;
    return {
      reference: [...listAccountIds(checked), ...quoted],
      number: listAccountIds(own.filter((one) => !checked.includes(one))),
      joinedNumber: listAccountIds(joined),
      iban,
      sender: names.findSender(name ?? ""),
      text: names.findInText(text),
      amount: [
        ...listAccountIds(byRest.get(amount) ?? []),
        ...[...iban, ...quoted].filter(isUsual),
        ...listAccountIds(own).filter((id) => paysAll || isUsual(id)),
      ],
    };
  };
}
