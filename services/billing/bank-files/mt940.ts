/** Parses MT940 (SWIFT) bank statements. Pure. */
import { referencesIn } from "../basics/reference.ts";
import {
  addsUp,
  dayOf,
  type Entry,
  minorOf,
  referenceOrNull,
  type Statement,
} from "./credit.ts";
import { failIn } from "./errors.ts";
import { detailsOf, identifyingDetails, isReturn } from "./mt940-details.ts";

const NO_ACCOUNT = "The statement does not name its account (:25:).";
const UNBEGUN = "There is no opening balance (:60F:) before it.";
const INTERIM =
  "This is an interim report (MT942), which has no balances. Send the statement (MT940).";
const UNENDED =
  "A statement ends without its closing balance (:62F:). Is the file whole?";
const NO_BALANCES =
  "There is no opening and closing balance (:60F:, :62F:). Is the file whole?";
const UNEVEN = "The entries do not add up to the closing balance. Is the file whole?";

interface Field {
  tag: string;
  /** As :62M:, the balance between two pages. */
  isInterim: boolean;
  rows: string[];
  /** The line in the file, from 1. */
  line: number;
  /** The fields :86: that describe an entry (:61:). Rabobank writes one for each line. */
  details?: string[][];
}

const TAG = /^:(\d\d)[A-Z]?:(.*)$/;
const END = /^-\}?\s*$/;

/** Within an entry's details, a lower "tag" is wrapped text, such as the end of 12:30:15. */
const beginsField = (tag: string, open: Field | undefined): boolean =>
  open?.details ? Number(tag) >= 60 : tag !== "";

/** Splits the text into fields, skipping anything between them, such as the SWIFT envelope. */
function* fieldsOf(text: string): Generator<Field> {
  let field: Field | undefined;
  let rows: string[] | undefined;
  for (const [index, row] of text.split(/\r\n|\r|\n/).entries()) {
    const [, tag = "", rest = ""] = TAG.exec(row) ?? [];
    if (!beginsField(tag, field)) {
      if (!field?.details && END.test(row)) rows = undefined;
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

/** Banks split long statements into several messages, each with balances of its own. */
interface Page {
  currency: string;
  opening: number;
  entries: Entry[];
}

/** @param file its name, if it is part of an archive @throws StatementInvalidError */
export function parseMt940(text: string, file?: string): Statement[] {
  const statements: Statement[] = [];
  let line = 1;
  const fail = (fault: string): never => failIn(file, line, fault);
  let account = "";
  let page: Page | undefined;
  const readers: Record<string, (first: string, field: Field) => void> = {
    25: (first) => {
      account = first;
    },
    34: () => {
      if (!page) fail(INTERIM);
    },
    60: (first) => {
      if (page) fail(UNENDED);
      if (account === "") fail(NO_ACCOUNT);
      const currency = first.slice(7, 10);
      const opening = balanceOf(first, currency) ?? fail(`${first} is no balance.`);
      page = { currency, opening, entries: [] };
    },
    61: (_, field) => {
      const { currency, entries } = page ?? fail(UNBEGUN);
      entries.push(entryOf(field, currency, fail));
    },
    62: (first, { isInterim }) => {
      const { currency, opening, entries } = page ?? fail(UNBEGUN);
      const closing =
        balanceOf(first, currency) ?? fail(`${first} is no balance in ${currency}.`);
      const day = dayOf(first.slice(1, 7).replace(/(..)(..)(..)/, "20$1-$2-$3"));
      const statement: Statement = {
        message: "mt940",
        account,
        entries,
        balances: { opening, closing },
        ...(day && !isInterim && { closing: { day, amount: closing } }),
        continues: false,
      };
      if (!addsUp(statement)) fail(UNEVEN);
      statements.push(statement);
      page = undefined;
    },
  };
  for (const field of fieldsOf(text)) {
    line = field.line;
    readers[field.tag]?.(field.rows[0]?.trim() ?? "", field);
  }
  if (page) fail(UNENDED);
  if (statements.length === 0) fail(NO_BALANCES);
  return statements;
}

/** `15,` is 15. */
const amountOf = (text: string, currency: string): number | undefined =>
  minorOf(text.replace(/,$/, "").replace(",", "."), currency);

/** Some banks leave the currency out of the closing balance. */
function balanceOf(text: string, currency: string): number | undefined {
  const [, sign, named = currency, amount = ""] =
    /^([CD])\d{6}([A-Z]{3})?([\d,]+)$/.exec(text) ?? [];
  const minor = named === currency ? amountOf(amount, currency) : undefined;
  return minor && sign === "D" ? -minor : minor;
}

/** Value date, day of the entry, `R` of a reversal, credit or debit, the currency's last letter, amount, the rest. */
const ENTRY =
  /^(\d\d)(\d\d)(\d\d)(?:(\d\d)(\d\d)| {4})?(R?)([CD])[A-Z]?(\d[\d,]*) *([A-Z].*)$/;

function entryOf(
  { rows, details = [] }: Field,
  currency: string,
  fail: (fault: string) => never,
): Entry {
  const [first = "", ...supplement] = rows.map((row) => row.trim());
  const [, year, month, date, bookedMonth = month, bookedDate = date, ...more] =
    ENTRY.exec(first) ?? [];
  const [reversed, direction, sum = "", rest = ""] = more;
  const minor = amountOf(sum, currency) ?? fail(`${first} is no entry.`);
  // The booking date and the value date may fall on different sides of New Year.
  const apart = Number(bookedMonth) - Number(month);
  const bookedYear = 2_000 + Number(year) + (apart > 6 ? -1 : apart < -6 ? 1 : 0);
  const bookedOn = `${bookedYear}-${bookedMonth}-${bookedDate}`;
  const [, bankReference = null] = /\/\/(\S+)/.exec(rest) ?? [];
  const amount = (direction === "C") === (reversed === "") ? minor : -minor;
  const all = details.flat();
  const { name, iban, text } = detailsOf(all, supplement);
  // British banks put the payer's reference behind the type of the entry.
  const [reference = ""] = rest.slice(4).split("//");
  const others = [reference.trim(), ...supplement].filter(referenceOrNull);
  const known = identifyingDetails(untilTag(details[0] ?? []));
  return {
    day:
      dayOf(bookedOn) ??
      dayOf(`20${year}-${month}-${date}`) ??
      fail(`${first} has no possible date.`),
    amount,
    currency,
    name,
    iban,
    text: details.length > 0 ? withReferences(text, others) : text || others.join(" "),
    pending: false,
    reversal: reversed === "R" || rest.startsWith("RTI", 1) || isReturn(all),
    unsplit: false,
    booking: { total: amount, reference: referenceOrNull(bankReference) },
    identity: [
      bookedOn,
      minor,
      currency,
      bankReference,
      known.name,
      known.iban,
      known.text,
    ],
  };
}

/** An identity has the details up to the first line that looks like a tag or the end of a message. */
function untilTag(rows: readonly string[]): readonly string[] {
  const end = rows.findIndex(
    (row, index) => index > 0 && (TAG.test(row) || END.test(row)),
  );
  return end < 0 ? rows : rows.slice(0, end);
}

const withReferences = (text: string, others: readonly string[]): string =>
  [text, ...others.filter((one) => referencesIn(one).length > 0 && !text.includes(one))]
    .join(" ")
    .trim();
