/**
 * Finds the invoices that a bank transfer's text mentions by payment reference or invoice number. The functions are
 * pure.
 */
import { nameKey } from "#shared/text/name-key";
import type { TransferDoc } from "../../documents/bank-files/model.ts";
import { computeOutstanding, type InvoiceDoc } from "../../documents/invoices/model.ts";

/**
 * The maximum number of references or invoice numbers that are read from one transfer. A real transfer never reaches
 * it, because banks limit the length of the text.
 */
const MAX_MENTIONS = 50;

/**
 * Returns the invoice numbers in a text, in the form in which they are issued. Lower case and other separators are
 * accepted, so `lime 2026/17` gives `LIME-2026-17`.
 */
export const parseInvoiceNumbers = (text: string): string[] =>
  [...text.matchAll(/\b([A-Z]{1,8})[-/ ]?(\d{4})[-/ ](\d{1,9})\b/gi)]
    .slice(0, MAX_MENTIONS)
    .map(([, prefix = "", year, count]) => `${prefix.toUpperCase()}-${year}-${count}`);

/**
 * Removes a space inside an invoice number, so that `LIME-2026-1 7` becomes `LIME-2026-17`. Some banks insert a space
 * where a line of the text ends.
 */
const joinDigits = (text: string): string =>
  text.replace(/(?<=\d{4}[-/]\d{1,8})\s(?=\d{1,8}(?![.,/-]?\d))/g, "");

/**
 * Returns the invoice numbers that a text may contain. A number with a space in it, such as `LIME-2026-1 7`, is
 * returned in both readings: `LIME-2026-1` and `LIME-2026-17`.
 */
export const listPossibleNumbers = (text: string): string[] => [
  ...new Set([text, joinDigits(text)].flatMap(parseInvoiceNumbers)),
];

export const listReferences = ({ references }: TransferDoc): string[] =>
  references.slice(0, MAX_MENTIONS);

/**
 * Keeps only one of two valid payment references if one is a prefix of the other. The shorter reference is kept if the
 * text has it as a whole word. Otherwise the longer reference is kept.
 */
function dropOverlappingReferences(
  references: readonly string[],
  text: string,
): string[] {
  const words = text.toUpperCase().split(/[^0-9A-Z]/);
  const isPreferred = (a: string, b: string): boolean =>
    a !== b &&
    (a.startsWith(b)
      ? !words.includes(b)
      : b.startsWith(a) && words.includes(a) && !words.includes(b));
  return references.filter(
    (reference) =>
      !references.some((otherReference) => isPreferred(otherReference, reference)),
  );
}

/** The invoices and payer accounts that a transfer refers to. */
export interface Mentions {
  /** The invoices of the transfer's own building that its text mentions. */
  ownInvoices: InvoiceDoc[];
  /** The part of `ownInvoices` that the text mentions by payment reference, and not only by number. */
  referencedInvoices: InvoiceDoc[];
  /** The further invoices that the text mentions if a space inside an invoice number is ignored. */
  joinedInvoices: InvoiceDoc[];
  /**
   * The ids of the building's payer accounts whose account reference is in the text. It is set only if `ownInvoices` is
   * empty.
   */
  quotedAccountIds?: string[];
  /** True if the text mentions an invoice or a payer account that belongs to another building. */
  mentionsOtherBuilding: boolean;
  /** The ids of the payer accounts that have the sender's IBAN, in all buildings that share the bank account. */
  accountIds: readonly string[];
}

export interface MentionLookup {
  /**
   * Invoices by payment reference and by invoice number. References are looked up in all buildings, and numbers only in
   * the buildings that share this bank account.
   */
  invoices: ReadonlyMap<string, readonly InvoiceDoc[]>;
  /** The ids of the other buildings that share this bank account. */
  otherBuildingIds: readonly string[];
  /** The ids of the payer accounts that have the sender's IBAN. */
  accountIds: readonly string[];
}

/**
 * Narrows down invoices with the same number, first by the sender's IBAN or name, and then by the amount. Buildings
 * that share a bank account have the same invoice numbers if they use the same prefix.
 */
function narrowCandidates(
  candidates: readonly InvoiceDoc[],
  { name, amount }: TransferDoc,
  accountIds: readonly string[],
): readonly InvoiceDoc[] {
  if (candidates.length < 2) return candidates;
  const criteria: ((invoice: InvoiceDoc) => boolean)[] = [
    ({ buyer, accountId }) =>
      accountIds.includes(accountId ?? "") || nameKey(name ?? "") === nameKey(buyer.name),
    (invoice) => computeOutstanding(invoice) === amount || invoice.total === amount,
  ];
  return criteria.reduce(
    (remainingInvoices, matchesCriterion) =>
      remainingInvoices.some(matchesCriterion)
        ? remainingInvoices.filter(matchesCriterion)
        : remainingInvoices,
    candidates,
  );
}

export function findMentions(transfer: TransferDoc, lookup: MentionLookup): Mentions {
  const { buildingId, text } = transfer;
  const { invoices, otherBuildingIds, accountIds } = lookup;
  const references = dropOverlappingReferences(
    listReferences(transfer).filter((reference) => invoices.has(reference)),
    text,
  );
  // Drop the numbers that are part of a payment reference. Written in groups of four characters, a reference can look
  // like the number of another invoice.
  const numbers = parseInvoiceNumbers(text).filter(
    (number) =>
      !references.some((reference) => reference.includes(number.replaceAll("-", ""))),
  );
  const ownInvoices = new Set<InvoiceDoc>();
  let mentionsOtherBuilding = false;
  for (const key of [...references, ...numbers]) {
    const matches = invoices.get(key) ?? [];
    const sameAccountMatches = matches.filter((invoice) =>
      [buildingId, ...otherBuildingIds].includes(invoice.buildingId),
    );
    const remainingInvoices = narrowCandidates(sameAccountMatches, transfer, accountIds);
    const ownMatch = remainingInvoices.find(
      (invoice) => invoice.buildingId === buildingId,
    );
    mentionsOtherBuilding ||= !ownMatch && matches.length > 0;
    if (ownMatch && remainingInvoices.length === 1) ownInvoices.add(ownMatch);
  }
  const referencedInvoices = [...ownInvoices].filter(({ reference }) =>
    references.includes(reference ?? ""),
  );
  const joinedInvoices = parseInvoiceNumbers(joinDigits(text))
    .flatMap((number) => invoices.get(number) ?? [])
    .filter((invoice) => invoice.buildingId === buildingId && !ownInvoices.has(invoice));
  return {
    ownInvoices: [...ownInvoices],
    referencedInvoices,
    joinedInvoices,
    mentionsOtherBuilding,
    accountIds,
  };
}
