/**
 * Normalizes IBANs (ISO 13616), and validates them by the rules of each country. This file does not access the
 * database.
 */
import { isValidIBAN } from "ibantools";

/** Matches what may separate an IBAN's groups of digits: whitespace, dashes, and invisible formatting characters. */
const SEPARATORS = /[\s\p{Pd}\p{Cf}]/gu;
/** Matches a leading "IBAN" label, which people often copy along with the number. */
const LABEL = /^IBAN:?(?=[A-Z]{2}\d{2})/;

/** Normalizes a typed or pasted IBAN to its electronic format. */
export const normalizeIban = (text: string): string =>
  text.normalize("NFKC").replace(SEPARATORS, "").toUpperCase().replace(LABEL, "");

export const isIban = (text: string): boolean => isValidIBAN(normalizeIban(text));

/** Returns the last four characters of an old and a new IBAN, which are enough for their owner to recognise them. */
export const toIbanEndings = (
  before: string | null | undefined,
  after: string | null,
): Record<"before" | "after", string | null> => ({
  before: before?.slice(-4) ?? null,
  after: after?.slice(-4) ?? null,
});
