/**
 * Parses the other party and the remittance information (:86:). German and Austrian banks use numbered subfields
 * (`?20`, `~32`) containing SEPA keywords (`SVWZ+`), Dutch and British ones SWIFT's codes (`/NAME/`, `/REMI/`), and
 * Swiss ones labels in free text (`AUFTRAGGEBER:`). Pure.
 */
import { isIban, plainIban } from "../basics/iban.ts";
import { type Details, referenceOrNull } from "./credit.ts";

const KEYWORD =
  /(?<!\S)(EREF|KREF|MREF|CRED|DEBT|COAM|OAMT|SVWZ|ABWA|ABWE|IBAN|BIC|PURP)\+/;
/** A subfield's capacity in characters. The last word of a full subfield continues in the next. */
const FULL = 27;
/** A line has 65 characters, with or without its tag. The last word of a full one continues in the next. */
const FULL_ROW = 61;
/** Characters. A name in free text has no end of its own, and runs on into the address. */
const MAX_NAME = 140;
const CODE =
  /\/(ADDR|BENM|BIC|CDTRREFTP|CDTRREF|CHGS|CNTP|CSID|EREF|EXCH|IBAN|ID|IREF|ISDT|ISSR|MARF|NAME|OCMT|ORDP|PREF|PURP|REMI|RTRN|SVCL|TRTP|ULTB|ULTC|ULTD)(?=\/)/;
const LABEL =
  /\b(AUFTRAGGEBER|ABSENDER|DONNEUR D'ORDRE|MITTENTE|NAAM|NAME|IBAN|REK|BIC|MITTEILUNGEN|COMMUNICATIONS|COMUNICAZIONI|REFERENZEN|OMSCHRIJVING|KENMERK|MACHTIGING|REF):/i;
const NAME_LABELS = [
  "AUFTRAGGEBER",
  "ABSENDER",
  "DONNEUR D'ORDRE",
  "MITTENTE",
  "NAAM",
  "NAME",
];

/** The details in an entry's identity, which must never be read in another way. */
export function identifyingDetails(rows: readonly string[]): Details {
  const whole = rows.join("");
  return /^\d{3}\?\d\d/.test(whole)
    ? numbered(whole.split(/\?(?=\d\d)/), [31])
    : { name: null, iban: null, text: rows.join(" ").trim() };
}

/** @param supplement the further lines of the entry (:61:), where Rabobank names the other account */
export function detailsOf(
  rows: readonly string[],
  supplement: readonly string[],
): Details {
  const details = rows.length > 0 ? ofField(rows) : nonSwift(supplement);
  return { ...details, iban: details.iban ?? ibanIn(supplement) };
}

/** German banks have the codes 108, 109 and 159 for returned debits and transfers. */
export const isReturn = (rows: readonly string[]): boolean =>
  /^(?:108|109|159)\?|\/RTRN\//.test(rows.join(""));

function ofField(rows: readonly string[]): Details {
  const whole = rows.join("").trimStart();
  if (/^\d{3}\?\d\d/.test(whole)) return numbered(whole.split(/\?(?=\d\d)/), [31, 38]);
  if (/^(?:\d{3})?[~>]\d\d/.test(whole))
    return numbered(whole.split(/[~>](?=\d\d)/), [31, 38]);
  const text = rows.map((row) => (row.length < FULL_ROW ? `${row} ` : row)).join("");
  return whole.startsWith("/") && CODE.test(whole)
    ? coded(whole)
    : free(text, rows[0] ?? "");
}

const ibanIn = (texts: readonly (string | undefined)[]): string | null =>
  texts.map((text = "") => plainIban(text)).find(isIban) ?? null;

const tidy = (text = ""): string => text.replace(/\s+/g, " ").trim();

/** The value behind each of the markers that `marker` captures; the first one, if a marker is repeated. */
function valuesBy(marker: RegExp, text: string): Map<string, string> {
  const [, ...parts] = text.split(marker);
  const values = new Map<string, string>();
  for (let at = 0; at < parts.length; at += 2) {
    const name = parts[at]?.toUpperCase() ?? "";
    if (!values.has(name)) values.set(name, parts[at + 1] ?? "");
  }
  return values;
}

function numbered(
  [, ...subfields]: readonly string[],
  ibans: readonly number[],
): Details {
  const among = (...numbers: readonly number[]): string[] =>
    subfields.flatMap((part) =>
      numbers.includes(Number(part.slice(0, 2))) ? [part.slice(2)] : [],
    );
  return {
    name: among(32, 33).join("").trim() || null,
    iban: ibanIn(ibans.map((number) => among(number).join(""))),
    text: purposeOf(among(20, 21, 22, 23, 24, 25, 26, 27, 28, 29, 60, 61, 62, 63)),
  };
}

function coded(text: string): Details {
  const values = valuesBy(CODE, text);
  const at = (code: string): string =>
    tidy(values.get(code))
      .replace(/^\/|\/$/g, "")
      .trim();
  // ING: account, BIC, name and town.
  const [account, , party] = at("CNTP").split("/");
  const remittance = at("REMI").replace(/^(?:USTD\/|STRD\/[A-Z]*)\/?/, "");
  return {
    name: at("NAME") || party?.trim() || at("ORDP") || at("BENM") || null,
    iban: ibanIn([at("IBAN"), account]),
    text: [remittance, at("CDTRREF"), at("EREF")].filter(referenceOrNull).join(" "),
  };
}

/** The text stays whole, because nothing in it is known to be the bank's. */
function free(text: string, firstRow: string): Details {
  const values = valuesBy(LABEL, text);
  const firstWord = (label: string) => tidy(values.get(label)).split(/[ /]/)[0];
  // ASN and SNS begin with the other account and its holder.
  const [start, ...holder] = tidy(firstRow).split(" ");
  const named = NAME_LABELS.map((label) => tidy(values.get(label))).find(Boolean);
  return {
    name: named?.slice(0, MAX_NAME) ?? ((ibanIn([start]) && holder.join(" ")) || null),
    iban: ibanIn([firstWord("IBAN"), firstWord("REK"), start]),
    text: tidy(text),
  };
}

/** The field :NS: of older bank software numbers its lines: 01 to 14 are the text, 15 and 16 the name. */
function nonSwift(supplement: readonly string[]): Details {
  const start = supplement.findIndex((row) => row.startsWith(":NS:"));
  const rows =
    start < 0 ? [] : supplement.slice(start).map((row) => row.replace(":NS:", ""));
  const among = (number: RegExp): string[] =>
    rows.filter((row) => number.test(row)).map((row) => row.slice(2));
  return {
    name: among(/^1[56]/).join("") || null,
    iban: null,
    text: tidy(among(/^(?:0[1-9]|1[0-4])/).join(" ")),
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
