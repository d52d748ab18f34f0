/** Parses MT940 (SWIFT) bank statements. The functions are pure. */
import { extractReferences } from "../basics/reference.ts";
import { throwInvalidFile } from "./errors.ts";
import { isReturn, parseDetails, parseIdentityDetails } from "./mt940-details.ts";
import {
  type Entry,
  isBalanced,
  parseBankDay,
  parseBankReference,
  parseMinorUnits,
  type Statement,
} from "./parsed-statement.ts";

const NO_ACCOUNT_MESSAGE = "The statement does not name its account (:25:).";
const NO_OPENING_MESSAGE = "There is no opening balance (:60F:) before it.";
const MT942_MESSAGE =
  "This is an interim report (MT942), which has no balances. Send the statement (MT940).";
const NO_CLOSING_MESSAGE =
  "A statement ends without its closing balance (:62F:). Is the file whole?";
const NO_BALANCES_MESSAGE =
  "There is no opening and closing balance (:60F:, :62F:). Is the file whole?";
const UNBALANCED_MESSAGE =
  "The entries do not add up to the closing balance. Is the file whole?";

interface Field {
  tag: string;
  /** True if the tag ends in M, as in :62M:, which marks an interim balance between two pages. */
  isInterim: boolean;
  rows: string[];
  /** The one-based number of the line in which the field begins. */
  line: number;
  /**
   * For an entry (:61:), the rows of each field :86: that describes it. There can be several, because Rabobank writes a
   * separate :86: for each line.
   */
  details?: string[][];
}

const TAG = /^:(\d\d)[A-Z]?:(.*)$/;
const END_OF_MESSAGE = /^-\}?\s*$/;

/**
 * Returns true if a line with this tag begins a new field. Inside an entry's free text (:86:), a tag below 60 doesn't
 * count, because it is only wrapped text. For example, the time 12:30:15 may wrap so that a line begins with `:30:`.
 */
const beginsField = (tag: string, currentField: Field | undefined): boolean =>
  currentField?.details ? Number(tag) >= 60 : tag !== "";

/** Splits the text into fields, skipping anything between them, such as the SWIFT envelope. */
function* splitFields(text: string): Generator<Field> {
  let field: Field | undefined;
  let rows: string[] | undefined;
  for (const [index, row] of text.split(/\r\n|\r|\n/).entries()) {
    const [, tag = "", rest = ""] = TAG.exec(row) ?? [];
    if (!beginsField(tag, field)) {
      if (!field?.details && END_OF_MESSAGE.test(row)) rows = undefined;
      rows?.push(row);
      continue;
    }
    rows = [rest];
    if (tag === "86" && field?.tag === "61") {
      field.details ??= [];
      field.details.push(rows);
      continue;
    }
    if (field) yield field;
    field = { tag, isInterim: row[3] === "M", rows, line: index + 1 };
  }
  if (field) yield field;
}

/**
 * The statement page that is being parsed. Banks split a long statement into several pages, each with its own balances.
 */
interface Page {
  currency: string;
  opening: number;
  entries: Entry[];
}

/**
 * Parses an MT940 file, and returns one statement for each page.
 * @param file the file's name for error messages, if the file is part of an archive
 * @throws StatementInvalidError
 */
export function parseMt940(text: string, file?: string): Statement[] {
  const statements: Statement[] = [];
  let line = 1;
  const fail = (fault: string): never => throwInvalidFile(file, line, fault);
  let account = "";
  let page: Page | undefined;
  const handlersByTag: Record<string, (firstRow: string, field: Field) => void> = {
    25: (firstRow) => {
      account = firstRow;
    },
    34: () => {
      if (!page) fail(MT942_MESSAGE);
    },
    60: (firstRow) => {
      if (page) fail(NO_CLOSING_MESSAGE);
      if (account === "") fail(NO_ACCOUNT_MESSAGE);
      const currency = firstRow.slice(7, 10);
      const opening =
        parseBalance(firstRow, currency) ?? fail(`${firstRow} is no balance.`);
      page = { currency, opening, entries: [] };
    },
    61: (_, field) => {
      const { currency, entries } = page ?? fail(NO_OPENING_MESSAGE);
      entries.push(parseEntry(field, currency, fail));
    },
    62: (firstRow, { isInterim }) => {
      const { currency, opening, entries } = page ?? fail(NO_OPENING_MESSAGE);
      const closing =
        parseBalance(firstRow, currency) ??
        fail(`${firstRow} is no balance in ${currency}.`);
      const day = parseBankDay(
        firstRow.slice(1, 7).replace(/(..)(..)(..)/, "20$1-$2-$3"),
      );
      const statement: Statement = {
        message: "mt940",
        account,
        entries,
        balances: { opening, closing },
        ...(day && !isInterim && { closing: { day, amount: closing } }),
        continues: false,
      };
      if (!isBalanced(statement)) fail(UNBALANCED_MESSAGE);
      statements.push(statement);
      page = undefined;
    },
  };
  for (const field of splitFields(text)) {
    line = field.line;
    handlersByTag[field.tag]?.(field.rows[0]?.trim() ?? "", field);
  }
  if (page) fail(NO_CLOSING_MESSAGE);
  if (statements.length === 0) fail(NO_BALANCES_MESSAGE);
  return statements;
}

/** Parses an MT940 amount into minor units. The decimal mark is a comma, and the decimals may be missing, as in `15,`. */
const parseAmount = (text: string, currency: string): number | undefined =>
  parseMinorUnits(text.replace(/,$/, "").replace(",", "."), currency);

/**
 * Parses a balance into minor units, or returns undefined if it is invalid or in another currency. The currency is
 * optional, because some banks leave it out of the closing balance.
 */
function parseBalance(text: string, currency: string): number | undefined {
  const [, sign, statedCurrency = currency, amount = ""] =
    /^([CD])\d{6}([A-Z]{3})?([\d,]+)$/.exec(text) ?? [];
  const minorUnits =
    statedCurrency === currency ? parseAmount(amount, currency) : undefined;
  return minorUnits && sign === "D" ? -minorUnits : minorUnits;
}

/**
 * Matches the first line of an entry (:61:). Its parts are the value date, the booking date without a year, `R` for a
 * reversal, `C` or `D` for credit or debit, the currency's last letter, the amount, and the remaining text.
 */
const ENTRY_LINE =
  /^(\d\d)(\d\d)(\d\d)(?:(\d\d)(\d\d)| {4})?(R?)([CD])[A-Z]?(\d[\d,]*) *([A-Z].*)$/;

function parseEntry(
  { rows, details = [] }: Field,
  currency: string,
  fail: (fault: string) => never,
): Entry {
  const [firstRow = "", ...supplementRows] = rows.map((row) => row.trim());
  const [
    ,
    year,
    month,
    date,
    bookedMonth = month,
    bookedDate = date,
    ...remainingGroups
  ] = ENTRY_LINE.exec(firstRow) ?? [];
  const [reversalMark, direction, amountText = "", rest = ""] = remainingGroups;
  const minorUnits =
    parseAmount(amountText, currency) ?? fail(`${firstRow} is no entry.`);
  // The booking date has no year, so the year is taken from the value date. It is adjusted if New Year lies between the
  // two dates, as with a value date of 31 December and a booking date of 2 January.
  const monthDifference = Number(bookedMonth) - Number(month);
  const bookedYear =
    2_000 + Number(year) + (monthDifference > 6 ? -1 : monthDifference < -6 ? 1 : 0);
  const bookedOn = `${bookedYear}-${bookedMonth}-${bookedDate}`;
  const [, bankReference = null] = /\/\/(\S+)/.exec(rest) ?? [];
  const amount = (direction === "C") === (reversalMark === "") ? minorUnits : -minorUnits;
  const detailRows = details.flat();
  const { name, iban, text } = parseDetails(detailRows, supplementRows);
  // British banks put the payer's reference after the entry's type code, which has four characters.
  const [reference = ""] = rest.slice(4).split("//");
  const extraTexts = [reference.trim(), ...supplementRows].filter(parseBankReference);
  const identityDetails = parseIdentityDetails(takeUntilTag(details[0] ?? []));
  return {
    day:
      parseBankDay(bookedOn) ??
      parseBankDay(`20${year}-${month}-${date}`) ??
      fail(`${firstRow} has no possible date.`),
    amount,
    currency,
    name,
    iban,
    text:
      details.length > 0
        ? appendReferences(text, extraTexts)
        : text || extraTexts.join(" "),
    pending: false,
    reversal: reversalMark === "R" || rest.startsWith("RTI", 1) || isReturn(detailRows),
    unsplit: false,
    booking: { total: amount, reference: parseBankReference(bankReference) },
    identity: [
      bookedOn,
      minorUnits,
      currency,
      bankReference,
      identityDetails.name,
      identityDetails.iban,
      identityDetails.text,
    ],
  };
}

/**
 * Returns the rows up to the first one that looks like a tag or the end of a message. The first row is always kept.
 * Only these rows are hashed into the transfer's stored key, by which duplicates are detected.
 */
function takeUntilTag(rows: readonly string[]): readonly string[] {
  const end = rows.findIndex(
    (row, index) => index > 0 && (TAG.test(row) || END_OF_MESSAGE.test(row)),
  );
  return end < 0 ? rows : rows.slice(0, end);
}

const appendReferences = (text: string, extraTexts: readonly string[]): string =>
  [
    text,
    ...extraTexts.filter(
      (extraText) => extractReferences(extraText).length > 0 && !text.includes(extraText),
    ),
  ]
    .join(" ")
    .trim();
