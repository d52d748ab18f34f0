/** Account numbers (ISO 13616), by the rules of each country. Pure. */
import { isValidIBAN } from "ibantools";

/** Group separators: any whitespace (as in letters and PDFs), any dash, and invisible format characters. */
const BETWEEN = /[\s\p{Pd}\p{Cf}]/gu;
/** The "IBAN" label, which people copy along with the number. */
const LABEL = /^IBAN:?(?=[A-Z]{2}\d{2})/;

/** Normalizes a typed or pasted IBAN to its electronic format. */
export const plainIban = (text: string): string =>
  text.normalize("NFKC").replace(BETWEEN, "").toUpperCase().replace(LABEL, "");

export const isIban = (text: string): boolean => isValidIBAN(plainIban(text));
