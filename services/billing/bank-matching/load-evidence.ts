/** Collects the evidence about some credits, with the same few commands for any number of them. */

import type { TransferDoc } from "../bank-files/model.ts";
import type { Neighbour } from "../bank-files/shared-account.ts";
import { type InvoiceDoc, restOf } from "../invoices/model.ts";
import { invoices } from "../invoices/repository.ts";
import type { AccountDoc } from "../payers/account.ts";
import type { Book } from "../payers/book.ts";
import { isSameName } from "../payers/name-words.ts";
import { accounts, OWED, type Writer } from "../payers/repository.ts";
import { REST, type Reading } from "../payers/standing.ts";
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

const loadPayers = (tx: Writer, buildingIds: readonly string[]): Promise<AccountDoc[]> =>
  accounts(tx)
    .find(
      { buildingId: { $in: buildingIds } },
      { projection: { name: 1, buildingId: 1 } },
    )
    .toArray();

/** Anybody's invoices that lack one of the amounts, and all invoices of such an amount of some accounts. */
function loadFitting(
  { db, session }: Reading,
  buildingIds: readonly string[],
  accountIds: readonly string[],
  amounts: number[],
): Promise<Fitting[]> {
  const $or = [
    { buildingId: { $in: buildingIds }, ...OWED, $expr: { $in: [REST, amounts] } },
    { accountId: { $in: accountIds }, kind: "invoice", total: { $in: amounts } },
  ];
  const _id = { accountId: "$accountId", total: "$total", rest: REST };
  return invoices(db)
    .aggregate<Fitting>(
      [{ $match: { $or } }, { $group: { _id } }, { $replaceWith: "$_id" }],
      session ? { session } : {},
    )
    .toArray();
}

/**
 * The book has the named invoices and the building's accounts of the IBANs.
 * @param buildings all of the bank account, the credits' own first
 */
export async function loadEvidence(
  tx: Writer & Reading,
  book: Book,
  buildings: readonly Neighbour[],
  credits: readonly TransferDoc[],
  named: ReadonlyMap<string, Named>,
): Promise<(credit: TransferDoc, named: Named) => Evidence> {
  const amounts = credits
    .filter((one) => !isPlain(one, named.get(one._id)))
    .map(({ amount }) => amount);
  const buildingIds = buildings.map(({ _id }) => _id);
  const accountIds = new Set([
    ...book.accounts.all.map(({ _id }) => _id),
    ...[...named.values()].flatMap((one) => one.accountIds),
  ]);
  const [payers, fitting] =
    amounts.length > 0 && (accountIds.size > 0 || buildings.length > 1)
      ? [
          await loadPayers(tx, buildingIds),
          await loadFitting(tx, buildingIds, [...accountIds], amounts),
        ]
      : [[], []];
  const houses = buildings.map(({ house }) => `${house.name} ${house.address}`);
  const names = new PayerNames(payers, houses.join(" "));
  const nextDoor = new Set(
    payers.flatMap(({ _id, buildingId }) => (buildingId === buildingIds[0] ? [] : _id)),
  );
  const byRest = Map.groupBy(fitting, ({ rest }) => rest);
  const byAccount = Map.groupBy(fitting, ({ accountId }) => accountId);
  const debts = Map.groupBy(book.debts(), ({ accountId }) => accountId);
  return (credit, { own, checked, joined, quoted = [], accountIds: known }) => {
    const { name, text, amount } = credit;
    const sender = names.findSender(name ?? "");
    // Whoever pays in two buildings has an account in each, and only one of them may have learnt the IBAN.
    const namesakes = known.length > 0 ? sender.filter((id) => nextDoor.has(id)) : [];
    const iban =
      own.length > 0
        ? known.filter((id) => book.accounts.find(id))
        : [...new Set([...known, ...namesakes])];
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
      sender,
      isSenderNextDoor: sender.length > 0 && sender.every((id) => nextDoor.has(id)),
      text: names.findInText(text),
      amount: [
        ...listAccountIds(byRest.get(amount) ?? []),
        ...[...iban, ...quoted].filter(isUsual),
        ...listAccountIds(own).filter((id) => paysAll || isUsual(id)),
      ],
    };
  };
}
