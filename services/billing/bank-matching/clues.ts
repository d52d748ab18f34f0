/** Loads what tells whose money some transfers are, with the same few commands for any number of them. */

import type { TransferDoc } from "../bank-files/model.ts";
import type { InvoiceDoc } from "../invoices/model.ts";
import { invoices } from "../invoices/repository.ts";
import type { AccountDoc } from "../payers/account.ts";
import { upToDate } from "../payers/adopt.ts";
import type { Book } from "../payers/book.ts";
import { loadAccounts, loadInto } from "../payers/load.ts";
import { accounts, type Writer } from "../payers/repository.ts";
import { findNumbers, type Named, namedBy, referencesOf } from "./named.ts";
import { loadQuotedAccounts } from "./quoted-accounts.ts";

/** Loads the named invoices and the possible accounts into the book. @returns what each transfer names, by its id */
export async function loadNamed(
  tx: Writer,
  book: Book,
  [buildingId, ...neighbours]: readonly [own: string, ...neighbours: string[]],
  credits: readonly TransferDoc[],
): Promise<Map<string, Named>> {
  const found = await invoices(tx)
    .find({
      $or: [
        { reference: { $in: credits.flatMap(referencesOf) } },
        {
          number: { $in: credits.flatMap(({ text }) => findNumbers(text)) },
          buildingId: { $in: [buildingId, ...neighbours] },
        },
      ],
    })
    .toArray();
  const { own = [], others = [] } = Object.groupBy(
    found.filter(({ reference }) => reference !== null),
    (one) => (one.buildingId === buildingId ? "own" : "others"),
  );
  const current = await upToDate(tx, own);
  book.invoices.load(current);
  const byReference = new Map<string, InvoiceDoc[]>();
  for (const invoice of [...current, ...others])
    for (const word of [invoice.reference ?? "", invoice.number ?? ""])
      byReference.set(word, [...(byReference.get(word) ?? []), invoice]);
  const ibans = { $in: credits.flatMap(({ iban }) => iban ?? []) };
  await loadInto(tx, accounts, book.accounts, { buildingId, ibans });
  const listQuoted = await loadQuotedAccounts(tx, [buildingId, ...neighbours], credits);
  const listOwnQuoted = (credit: TransferDoc): string[] =>
    listQuoted(credit).flatMap((one) => (one.buildingId === buildingId ? one._id : []));
  await loadAccounts(tx, book, [
    ...current.flatMap(({ accountId }) => accountId ?? []),
    ...credits.flatMap(listOwnQuoted),
  ]);
  const next = await loadNeighbourAccounts(tx, neighbours, ibans);
  const candidates = [...book.accounts.all, ...next];
  return new Map(
    credits.map((credit) => {
      const accountIds = candidates.flatMap((one) =>
        credit.iban !== null && one.ibans.includes(credit.iban) ? one._id : [],
      );
      const named = namedBy(credit, { invoices: byReference, neighbours, accountIds });
      const quoted = listOwnQuoted(credit);
      const isElsewhere = named.isElsewhere || listQuoted(credit).length > quoted.length;
      return [
        credit._id,
        { ...named, isElsewhere, ...(named.own.length === 0 && { quoted }) },
      ];
    }),
  );
}

/** They stay out of the book, which changes what it has. */
const loadNeighbourAccounts = async (
  tx: Writer,
  neighbours: readonly string[],
  ibans: { $in: string[] },
): Promise<AccountDoc[]> =>
  neighbours.length === 0
    ? []
    : accounts(tx)
        .find({ buildingId: { $in: neighbours }, ibans })
        .toArray();
