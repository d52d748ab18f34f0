/**
 * Parses the other party and the remittance information from field :86: of an MT940 statement. German and Austrian
 * banks use numbered subfields (`?20`, `~32`) that contain SEPA keywords (`SVWZ+`). Dutch and British banks use SWIFT
 * codes (`/NAME/`, `/REMI/`), and Swiss banks use labels in free text (`AUFTRAGGEBER:`). The functions are pure.
 */
import { isIban, normalizeIban } from "../basics/iban.ts";
import { type PaymentDetails, parseBankReference } from "./parsed-statement.ts";

const SEPA_KEYWORD =
  /(?<!\S)(EREF|KREF|MREF|CRED|DEBT|COAM|OAMT|SVWZ|ABWA|ABWE|IBAN|BIC|PURP)\+/;
/**
 * The maximum number of characters in an MT940 subfield. A subfield of this length is joined to the next without a
 * space, because the bank has probably cut it in the middle of a word.
 */
const SUBFIELD_LENGTH = 27;
/**
 * The length from which an MT940 line counts as full: the maximum of 65 characters, minus 4 for a leading tag such as
 * `:86:`. A full line is joined to the next without a space, because the bank has probably wrapped it in the middle of
 * a word.
 */
const FULL_ROW_LENGTH = 61;
/**
 * The number of characters after which a name from free text is cut, because such a name has no delimiter and runs on
 * into the address.
 */
const MAX_NAME_LENGTH = 140;
const SWIFT_CODE =
  /\/(ADDR|BENM|BIC|CDTRREFTP|CDTRREF|CHGS|CNTP|CSID|EREF|EXCH|IBAN|ID|IREF|ISDT|ISSR|MARF|NAME|OCMT|ORDP|PREF|PURP|REMI|RTRN|SVCL|TRTP|ULTB|ULTC|ULTD)(?=\/)/;
const TEXT_LABEL =
  /\b(AUFTRAGGEBER|ABSENDER|DONNEUR D'ORDRE|MITTENTE|NAAM|NAME|IBAN|REK|BIC|MITTEILUNGEN|COMMUNICATIONS|COMUNICAZIONI|REFERENZEN|OMSCHRIJVING|KENMERK|MACHTIGING|REF):/i;
const NAME_LABELS = [
  "AUFTRAGGEBER",
  "ABSENDER",
  "DONNEUR D'ORDRE",
  "MITTENTE",
  "NAAM",
  "NAME",
];

/**
 * Parses the name, IBAN and text that are hashed into a transfer's stored key, by which later imports detect
 * duplicates. This parsing must never change, or a payment that is imported again would get a different key.
 */
export function parseIdentityDetails(rows: readonly string[]): PaymentDetails {
  const joinedRows = rows.join("");
  return /^\d{3}\?\d\d/.test(joinedRows)
    ? parseNumberedSubfields(joinedRows.split(/\?(?=\d\d)/), [31])
    : { name: null, iban: null, text: rows.join(" ").trim() };
}

/**
 * Parses the other party's name and IBAN and the payment's text from the rows of field :86:.
 * @param supplementRows the further lines of the entry (:61:), in which Rabobank gives the other party's account
 */
export function parseDetails(
  rows: readonly string[],
  supplementRows: readonly string[],
): PaymentDetails {
  const details =
    rows.length > 0 ? parseDetailsField(rows) : parseNonSwiftField(supplementRows);
  return { ...details, iban: details.iban ?? findIban(supplementRows) };
}

/**
 * Returns true if the details mark the payment as returned. German banks use the codes 108, 109 and 159 for returned
 * debits and transfers, and other banks use the SWIFT code `/RTRN/`.
 */
export const isReturn = (rows: readonly string[]): boolean =>
  /^(?:108|109|159)\?|\/RTRN\//.test(rows.join(""));

function parseDetailsField(rows: readonly string[]): PaymentDetails {
  const joinedRows = rows.join("").trimStart();
  if (/^\d{3}\?\d\d/.test(joinedRows))
    return parseNumberedSubfields(joinedRows.split(/\?(?=\d\d)/), [31, 38]);
  if (/^(?:\d{3})?[~>]\d\d/.test(joinedRows))
    return parseNumberedSubfields(joinedRows.split(/[~>](?=\d\d)/), [31, 38]);
  const text = rows
    .map((row) => (row.length < FULL_ROW_LENGTH ? `${row} ` : row))
    .join("");
  return joinedRows.startsWith("/") && SWIFT_CODE.test(joinedRows)
    ? parseSwiftCodes(joinedRows)
    : parseFreeText(text, rows[0] ?? "");
}

const findIban = (texts: readonly (string | undefined)[]): string | null =>
  texts.map((text = "") => normalizeIban(text)).find(isIban) ?? null;

const collapseSpaces = (text = ""): string => text.replace(/\s+/g, " ").trim();

/**
 * Splits a text at the markers that the regex captures, and returns the value after each marker. If a marker is
 * repeated, its first value is used.
 */
function splitByMarker(marker: RegExp, text: string): Map<string, string> {
  const [, ...parts] = text.split(marker);
  const values = new Map<string, string>();
  for (let index = 0; index < parts.length; index += 2) {
    const name = parts[index]?.toUpperCase() ?? "";
    if (!values.has(name)) values.set(name, parts[index + 1] ?? "");
  }
  return values;
}

function parseNumberedSubfields(
  [, ...subfields]: readonly string[],
  ibanSubfields: readonly number[],
): PaymentDetails {
  const getSubfields = (...numbers: readonly number[]): string[] =>
    subfields.flatMap((part) =>
      numbers.includes(Number(part.slice(0, 2))) ? [part.slice(2)] : [],
    );
  return {
    name: getSubfields(32, 33).join("").trim() || null,
    iban: findIban(ibanSubfields.map((number) => getSubfields(number).join(""))),
    text: extractPurpose(
      getSubfields(20, 21, 22, 23, 24, 25, 26, 27, 28, 29, 60, 61, 62, 63),
    ),
  };
}

function parseSwiftCodes(text: string): PaymentDetails {
  const values = splitByMarker(SWIFT_CODE, text);
  const readCode = (code: string): string =>
    collapseSpaces(values.get(code))
      .replace(/^\/|\/$/g, "")
      .trim();
  // The bank ING writes the counterparty (CNTP) as `account/BIC/name/town`.
  const [account, , counterpartyName] = readCode("CNTP").split("/");
  const remittance = readCode("REMI").replace(/^(?:USTD\/|STRD\/[A-Z]*)\/?/, "");
  return {
    name:
      readCode("NAME") ||
      counterpartyName?.trim() ||
      readCode("ORDP") ||
      readCode("BENM") ||
      null,
    iban: findIban([readCode("IBAN"), account]),
    text: [remittance, readCode("CDTRREF"), readCode("EREF")]
      .filter(parseBankReference)
      .join(" "),
  };
}

/**
 * Parses details that are free text, possibly with labels such as `NAME:`. The whole text is kept as the payment's
 * text, because it is unknown which parts of it the bank has added.
 */
function parseFreeText(text: string, firstRow: string): PaymentDetails {
  const values = splitByMarker(TEXT_LABEL, text);
  const firstWord = (label: string) => collapseSpaces(values.get(label)).split(/[ /]/)[0];
  // The Dutch banks ASN and SNS begin the first row with the other party's account, followed by the holder's name.
  const [firstToken, ...holderWords] = collapseSpaces(firstRow).split(" ");
  const labelledName = NAME_LABELS.map((label) => collapseSpaces(values.get(label))).find(
    Boolean,
  );
  return {
    name:
      labelledName?.slice(0, MAX_NAME_LENGTH) ??
      ((findIban([firstToken]) && holderWords.join(" ")) || null),
    iban: findIban([firstWord("IBAN"), firstWord("REK"), firstToken]),
    text: collapseSpaces(text),
  };
}

/**
 * Parses the field :NS: that older bank software writes. Its lines are numbered: 01 to 14 hold the text, and 15 and 16
 * hold the name.
 */
function parseNonSwiftField(supplementRows: readonly string[]): PaymentDetails {
  const start = supplementRows.findIndex((row) => row.startsWith(":NS:"));
  const rows =
    start < 0 ? [] : supplementRows.slice(start).map((row) => row.replace(":NS:", ""));
  const getLines = (lineNumberPattern: RegExp): string[] =>
    rows.filter((row) => lineNumberPattern.test(row)).map((row) => row.slice(2));
  return {
    name: getLines(/^1[56]/).join("") || null,
    iban: null,
    text: collapseSpaces(getLines(/^(?:0[1-9]|1[0-4])/).join(" ")),
  };
}

/**
 * Joins the text subfields of a SEPA payment into its purpose. It keeps the payer's own text (keyword SVWZ), the
 * end-to-end reference (EREF), and any text before the first keyword. The other SEPA fields are dropped, because only
 * banks need them.
 */
function extractPurpose(parts: readonly string[]): string {
  const joinedText = parts.reduce((text, part, index) => {
    const continuesWord =
      parts[index - 1]?.length === SUBFIELD_LENGTH && part.search(SEPA_KEYWORD) !== 0;
    return text + (continuesWord ? "" : " ") + part;
  }, "");
  const [leadingText = "", ...keywordParts] = joinedText.split(SEPA_KEYWORD);
  const words = [leadingText];
  for (let index = 0; index < keywordParts.length; index += 2) {
    const [keyword = "", value = ""] = keywordParts.slice(index, index + 2);
    if (keyword === "SVWZ" || (keyword === "EREF" && value.trim() !== "NOTPROVIDED"))
      words.push(value);
  }
  return words
    .map((word) => word.trim())
    .filter(Boolean)
    .join(" ");
}
