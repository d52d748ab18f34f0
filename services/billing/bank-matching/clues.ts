/** Loads what tells whose money some transfers are, with the same few commands for any number of them. */

import type { TransferDoc } from "../bank-files/model.ts";
import { TRANSFERS } from "../bank-files/repository.ts";
import type { InvoiceDoc } from "../invoices/model.ts";
import { INVOICES, SETTINGS } from "../invoices/repository.ts";
import type { SettingsDoc } from "../invoices/settings.ts";
import type { AccountDoc } from "../payers/account.ts";
import { upToDate } from "../payers/adopt.ts";
import type { Book } from "../payers/book.ts";
import { loadAccounts, loadInto } from "../payers/load.ts";
import { ACCOUNTS, type Writer } from "../payers/repository.ts";
import { findNumbers, type Named, namedBy, referencesOf } from "./named.ts";
import { loadQuotedAccounts } from "./quoted-accounts.ts";

/** The accounts that have a transfer's IBAN. Pure. */
export const accountIdsOf = (book: Book, { iban }: TransferDoc): string[] =>
  iban === null
    ? []
    : book.accounts.all.flatMap(({ _id, ibans }) => (ibans.includes(iban) ? _id : []));

async function neighboursOf(tx: Writer, { _id, iban }: SettingsDoc): Promise<string[]> {
  if (iban === null) return [];
  const found = await tx
    .collection<SettingsDoc>(SETTINGS)
    .find({ iban, _id: { $ne: _id } }, { projection: { _id: 1 } })
    .toArray();
  return found.map((one) => one._id);
}

/** Loads the named invoices and the possible accounts into the book. @returns what each transfer names, by its id */
export async function loadNamed(
  tx: Writer,
  book: Book,
  settings: SettingsDoc,
  credits: readonly TransferDoc[],
): Promise<Map<string, Named>> {
  const { _id: buildingId } = settings;
  const neighbours = await neighboursOf(tx, settings);
  const found = await tx
    .collection<InvoiceDoc>(INVOICES)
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
  const invoices = new Map<string, InvoiceDoc[]>();
  for (const invoice of [...current, ...others])
    for (const word of [invoice.reference ?? "", invoice.number ?? ""])
      invoices.set(word, [...(invoices.get(word) ?? []), invoice]);
  const ibans = { $in: credits.flatMap(({ iban }) => iban ?? []) };
  await loadInto<AccountDoc>(tx, ACCOUNTS, book.accounts, { buildingId, ibans });
  const listQuoted = await loadQuotedAccounts(tx, [buildingId, ...neighbours], credits);
  const listOwnQuoted = (credit: TransferDoc): string[] =>
    listQuoted(credit).flatMap((one) => (one.buildingId === buildingId ? one._id : []));
  await loadAccounts(tx, book, [
    ...current.flatMap(({ accountId }) => accountId ?? []),
    ...credits.flatMap(listOwnQuoted),
  ]);
  const taken = await takenBy(tx, neighbours, credits);
  const known = { invoices, neighbours: new Set(neighbours) };
  return new Map(
    credits.map((credit) => {
      const named = namedBy(credit, { ...known, accountIds: accountIdsOf(book, credit) });
      const quoted = listOwnQuoted(credit);
      const isElsewhere =
        named.isElsewhere ||
        taken.has(credit.key) ||
        listQuoted(credit).length > quoted.length;
      return [
        credit._id,
        { ...named, isElsewhere, ...(named.own.length === 0 && { quoted }) },
      ];
    }),
  );
}

/** The keys of the transfers that have paid somebody's debt in another building with the same bank account. */
async function takenBy(
  tx: Writer,
  neighbours: readonly string[],
  credits: readonly TransferDoc[],
): Promise<Set<string>> {
  if (neighbours.length === 0) return new Set();
  const found = await tx
    .collection<TransferDoc>(TRANSFERS)
    .find(
      { key: { $in: credits.map(({ key }) => key) }, status: "matched" },
      { projection: { key: 1, buildingId: 1 }, hint: { key: 1 } },
    )
    .toArray();
  return new Set(
    found.flatMap((one) => (neighbours.includes(one.buildingId) ? one.key : [])),
  );
}
