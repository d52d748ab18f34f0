/**
 * Creditor references (ISO 11649): `RF`, two check digits, and up to 21 letters and digits. Payers quote one in a bank
 * transfer, and the bank's form rejects it if it is mistyped. This file does not access the database.
 */

const MAX_LENGTH = 25;

/** Returns the checksum of ISO 7064, MOD 97-10, in which the letters A to Z count as 10 to 35. */
function computeMod97(text: string): number {
  let remainder = 0;
  for (const character of text) {
    const value = Number.parseInt(character, 36);
    remainder = (remainder * (value > 9 ? 100 : 10) + value) % 97;
  }
  return remainder;
}

/**
 * Builds a creditor reference by putting `RF` and two check digits before `body`.
 * @param body 1 to 21 characters from A-Z and 0-9
 */
export function buildReference(body: string): string {
  const checkDigits = 98 - computeMod97(`${body}RF00`);
  return `RF${String(checkDigits).padStart(2, "0")}${body}`;
}

/** Normalizes a reference that was written in groups or in lower case. */
const normalizeReference = (text: string): string =>
  text.replace(/\s+/g, "").toUpperCase();

export function isReference(text: string): boolean {
  const normalized = normalizeReference(text);
  return (
    /^RF\d{2}[0-9A-Z]{1,21}$/.test(normalized) &&
    computeMod97(`${normalized.slice(4)}${normalized.slice(0, 4)}`) === 1
  );
}

export const formatInGroups = (reference: string): string =>
  reference.replace(/(.{4})(?=.)/g, "$1 ");

/** Finds all valid references in free text such as remittance information, even if spaced out or surrounded by words. */
export function extractReferences(text: string): string[] {
  const references = new Set<string>();
  for (const { index } of text.matchAll(/RF\s?\d\s?\d/gi)) {
    let candidate = "";
    // A reference has no end marker, so every valid prefix is a candidate.
    for (const [part] of text.slice(index).matchAll(/\s?[0-9A-Z]|./gi)) {
      if (candidate.length === MAX_LENGTH || !/[0-9A-Z]$/i.test(part)) break;
      candidate += normalizeReference(part);
      if (isReference(candidate)) references.add(candidate);
    }
  }
  return [...references];
}
