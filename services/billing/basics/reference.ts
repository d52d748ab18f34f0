/**
 * Creditor references (ISO 11649): `RF`, two check digits, and up to 21 letters and digits. Payers quote one in a bank
 * transfer, and the bank's form rejects it if it is mistyped. Pure.
 */

const MAX_LENGTH = 25;

/** ISO 7064, MOD 97-10: letters count as 10 to 35. */
function remainder97(text: string): number {
  let remainder = 0;
  for (const sign of text) {
    const value = Number.parseInt(sign, 36);
    remainder = (remainder * (value > 9 ? 100 : 10) + value) % 97;
  }
  return remainder;
}

/** @param body 1 to 21 of A-Z and 0-9 */
export function referenceOf(body: string): string {
  const check = 98 - remainder97(`${body}RF00`);
  return `RF${String(check).padStart(2, "0")}${body}`;
}

/** Normalizes a reference that was written in groups or in lower case. */
const plainReference = (text: string): string => text.replace(/\s+/g, "").toUpperCase();

export function isReference(text: string): boolean {
  const plain = plainReference(text);
  return (
    /^RF\d{2}[0-9A-Z]{1,21}$/.test(plain) &&
    remainder97(`${plain.slice(4)}${plain.slice(0, 4)}`) === 1
  );
}

export const groupedReference = (reference: string): string =>
  reference.replace(/(.{4})(?=.)/g, "$1 ");

/** Finds all valid references in free text such as remittance information, even if spaced out or surrounded by words. */
export function referencesIn(text: string): string[] {
  const found = new Set<string>();
  for (const { index } of text.matchAll(/RF\s?\d\s?\d/gi)) {
    let plain = "";
    // A reference has no end marker, so every valid prefix is a candidate.
    for (const [part] of text.slice(index).matchAll(/\s?[0-9A-Z]|./gi)) {
      if (plain.length === MAX_LENGTH || !/[0-9A-Z]$/i.test(part)) break;
      plain += plainReference(part);
      if (isReference(plain)) found.add(plain);
    }
  }
  return [...found];
}
