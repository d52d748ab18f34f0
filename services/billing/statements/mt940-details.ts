/**
 * Parses the payer and remittance information (:86:). German banks use numbered subfields (`?20` to `?29`, `?32`)
 * containing SEPA keywords (`EREF+`, `SVWZ+`); other banks write free text. Pure.
 */
import { isIban, plainIban } from "../invoicing/iban.ts";
import type { Credit } from "./credit.ts";

const KEYWORD =
  /(?<!\S)(EREF|KREF|MREF|CRED|DEBT|COAM|OAMT|SVWZ|ABWA|ABWE|IBAN|BIC|PURP)\+/;
/** A subfield's capacity in characters. The last word of a full subfield continues in the next. */
const FULL = 27;

export function detailsOf(
  rows: readonly string[],
): Pick<Credit, "name" | "iban" | "text"> {
  const whole = rows.join("");
  if (!/^\d{3}\?\d\d/.test(whole))
    return { name: null, iban: null, text: rows.join(" ").trim() };
  const parts = whole
    .split(/\?(?=\d\d)/)
    .slice(1)
    .map((part) => ({ number: Number(part.slice(0, 2)), value: part.slice(2) }));
  const among = (...numbers: readonly number[]): string[] =>
    parts.flatMap(({ number, value }) => (numbers.includes(number) ? [value] : []));
  const iban = plainIban(among(31).join(""));
  return {
    name: among(32, 33).join("").trim() || null,
    iban: isIban(iban) ? iban : null,
    text: purposeOf(among(20, 21, 22, 23, 24, 25, 26, 27, 28, 29, 60, 61, 62, 63)),
  };
}

/** Keeps the payer's text and reference, and drops the interbank fields. */
function purposeOf(parts: readonly string[]): string {
  const written = parts.reduce((text, part, index) => {
    const goesOn = parts[index - 1]?.length === FULL && part.search(KEYWORD) !== 0;
    return text + (goesOn ? "" : " ") + part;
  }, "");
  const [before = "", ...keyed] = written.split(KEYWORD);
  const words = [before];
  for (let at = 0; at < keyed.length; at += 2) {
    const [keyword = "", value = ""] = keyed.slice(at, at + 2);
    if (keyword === "SVWZ" || (keyword === "EREF" && value.trim() !== "NOTPROVIDED"))
      words.push(value);
  }
  return words
    .map((word) => word.trim())
    .filter(Boolean)
    .join(" ");
}
