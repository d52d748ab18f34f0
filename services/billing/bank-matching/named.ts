/** Finds the invoices that a transfer's text names. Pure. */
import { nameKey } from "#shared/text/name-key";
import type { TransferDoc } from "../bank-files/model.ts";
import { type InvoiceDoc, restOf } from "../invoices/model.ts";

/** More than fit into the text that banks pass on. */
const MAX_NAMED = 50;

/** Invoice numbers as they are issued, also if they were typed in lower case or with other separators. */
export const numbersIn = (text: string): string[] =>
  [...text.matchAll(/\b([A-Z]{1,8})[-/ ]?(\d{4})[-/ ](\d{1,9})\b/gi)]
    .slice(0, MAX_NAMED)
    .map(([, prefix = "", year, count]) => `${prefix.toUpperCase()}-${year}-${count}`);

/** Some banks put a blank where a line of the text ends, so `LIME-2026-1 7` may be `LIME-2026-17`. */
const joinDigits = (text: string): string =>
  text.replace(/(?<=\d{4}[-/]\d{1,8})\s(?=\d{1,8}(?![.,/-]?\d))/g, "");

/** With both readings of a number that a blank may have cut. */
export const findNumbers = (text: string): string[] => [
  ...new Set([text, joinDigits(text)].flatMap(numbersIn)),
];

export const referencesOf = ({ references }: TransferDoc): string[] =>
  references.slice(0, MAX_NAMED);

/** The beginning of a reference can be another one: the one that ends with a word is meant, else the longer. */
function meant(references: readonly string[], text: string): string[] {
  const words = text.toUpperCase().split(/[^0-9A-Z]/);
  const beats = (a: string, b: string): boolean =>
    a !== b &&
    (a.startsWith(b)
      ? !words.includes(b)
      : b.startsWith(a) && words.includes(a) && !words.includes(b));
  return references.filter((one) => !references.some((other) => beats(other, one)));
}

export interface Named {
  own: InvoiceDoc[];
  /** Those of `own` that it names by their reference. */
  checked: InvoiceDoc[];
  /** What it names instead if a blank has cut a number. */
  joined: InvoiceDoc[];
  /** The accounts whose own reference it quotes, if it names no invoice. */
  quoted?: string[];
  /** It names an invoice or an account that only another building has. */
  isElsewhere: boolean;
  /** The accounts that have its IBAN, in all buildings of the bank account. */
  accountIds: readonly string[];
}

export interface Known {
  /** Invoices of all buildings by reference, and by number those of this building and of the ones with its IBAN. */
  invoices: ReadonlyMap<string, readonly InvoiceDoc[]>;
  /** The other buildings with the same IBAN. */
  neighbours: readonly string[];
  /** The accounts that have the transfer's IBAN. */
  accountIds: readonly string[];
}

/** Buildings with one bank account and one prefix have the same numbers, so something else must tell their invoices apart. */
function narrow(
  rivals: readonly InvoiceDoc[],
  { name, amount }: TransferDoc,
  accountIds: readonly string[],
): readonly InvoiceDoc[] {
  if (rivals.length < 2) return rivals;
  const signs: ((invoice: InvoiceDoc) => boolean)[] = [
    ({ buyer, accountId }) =>
      accountIds.includes(accountId ?? "") || nameKey(name ?? "") === nameKey(buyer.name),
    (invoice) => restOf(invoice) === amount || invoice.total === amount,
  ];
  return signs.reduce(
    (left, fits) => (left.some(fits) ? left.filter(fits) : left),
    rivals,
  );
}

export function namedBy(transfer: TransferDoc, known: Known): Named {
  const { buildingId, text } = transfer;
  const { invoices, neighbours, accountIds } = known;
  const references = meant(
    referencesOf(transfer).filter((one) => invoices.has(one)),
    text,
  );
  // A reference in groups of four can look like the number of another invoice.
  const numbers = numbersIn(text).filter(
    (number) => !references.some((one) => one.includes(number.replaceAll("-", ""))),
  );
  const own = new Set<InvoiceDoc>();
  let isElsewhere = false;
  for (const word of [...references, ...numbers]) {
    const all = invoices.get(word) ?? [];
    const near = all.filter((one) =>
      [buildingId, ...neighbours].includes(one.buildingId),
    );
    const left = narrow(near, transfer, accountIds);
    const ours = left.find((one) => one.buildingId === buildingId);
    isElsewhere ||= !ours && all.length > 0;
    if (ours && left.length === 1) own.add(ours);
  }
  const checked = [...own].filter(({ reference }) =>
    references.includes(reference ?? ""),
  );
  const joined = numbersIn(joinDigits(text))
    .flatMap((number) => invoices.get(number) ?? [])
    .filter((one) => one.buildingId === buildingId && !own.has(one));
  return { own: [...own], checked, joined, isElsewhere, accountIds };
}
