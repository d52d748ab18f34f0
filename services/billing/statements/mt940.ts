/** Parses incoming payments and their payers from MT940 (SWIFT) bank statements. Pure. */
import { germanIban, isIban, plainIban } from "../invoicing/iban.ts";
import { type Credit, minorOf, type Statement } from "./credit.ts";
import { StatementInvalidError } from "./errors.ts";
import { detailsOf } from "./mt940-details.ts";

const NO_ACCOUNT =
  "The account (:25:) is told neither by an IBAN nor as German banks do, by bank code and number: 37040044/532013000.";
const UNBEGUN = "There is no opening balance (:60F:) before it.";
const UNENDED =
  "A statement ends without its closing balance (:62F:). Is the file whole?";
const UNEVEN = "The entries do not add up to the closing balance. Is the file whole?";

interface Field {
  tag: string;
  rows: string[];
  /** The line in the file, from 1. */
  line: number;
}

/** Splits the text into fields, skipping anything between them, such as the SWIFT envelope. */
function fieldsOf(text: string): Field[] {
  const fields: Field[] = [];
  let open: Field | undefined;
  for (const [index, row] of text.split(/\r\n|\r|\n/).entries()) {
    const [, tag, rest = ""] = /^:(\d\d)[A-Z]?:(.*)$/.exec(row) ?? [];
    if (tag) {
      open = { tag, rows: [rest], line: index + 1 };
      fields.push(open);
    } else if (/^-\}?\s*$/.test(row)) open = undefined;
    else open?.rows.push(row);
  }
  return fields;
}

/** Banks split long statements into several messages, each with balances of its own. */
interface Page {
  statement: Statement;
  currency: string;
  /** The running balance, in minor units. */
  balance: number;
  /** The credit that the next :86: field describes; undefined after a debit. */
  entry: Credit | undefined;
}

/** @throws StatementInvalidError */
export function parseMt940(text: string): Statement[] {
  const statements: Statement[] = [];
  let line = 1;
  const fail = (fault: string): never => {
    throw new StatementInvalidError(line, fault);
  };
  let iban = "";
  let page: Page | undefined;
  const readers: Record<string, (rows: string[], first: string) => void> = {
    25: (_, first) => {
      iban = accountOf(first) ?? fail(NO_ACCOUNT);
    },
    60: (_, first) => {
      if (page) fail(UNENDED);
      const statement = { iban: iban || fail(NO_ACCOUNT), credits: [], debits: 0 };
      statements.push(statement);
      const balance = balanceOf(first) ?? fail(`${first} is no balance.`);
      page = { statement, ...balance, entry: undefined };
    },
    61: (_, first) => {
      const { currency } = page ?? fail(UNBEGUN);
      enter(
        page ?? fail(UNBEGUN),
        entryOf(first, currency) ?? fail(`${first} is no entry.`),
      );
    },
    86: (rows) => {
      if (page?.entry) Object.assign(page.entry, detailsOf(rows));
      if (page) page.entry = undefined;
    },
    62: (_, first) => {
      if ((page ?? fail(UNBEGUN)).balance !== balanceOf(first)?.balance) fail(UNEVEN);
      page = undefined;
    },
  };
  for (const { tag, rows, line: at } of fieldsOf(text)) {
    line = at;
    readers[tag]?.(rows, rows[0]?.trim() ?? "");
  }
  if (page || statements.length === 0) fail(UNENDED);
  return statements;
}

/** Parses the account field, to which some banks append the currency. */
function accountOf(text: string): string | undefined {
  const [plain = ""] = /^[A-Z]{2}\d{2}[A-Z\d]*\d/.exec(plainIban(text)) ?? [];
  if (isIban(plain)) return plain;
  const [, bankCode, account] = /^(\d{8})\/(\d{1,10})([A-Z]{3})?$/.exec(text) ?? [];
  return (bankCode && account && germanIban(bankCode, account)) || undefined;
}

/** There is always a comma: `15,` is 15. */
const amountOf = (text: string, currency: string): number | undefined =>
  minorOf(text.replace(/,$/, "").replace(",", "."), currency);

function balanceOf(text: string): Pick<Page, "currency" | "balance"> | undefined {
  const [, sign, currency = "", amount = ""] =
    /^([CD])\d{6}([A-Z]{3})([\d,]+)$/.exec(text) ?? [];
  const minor = amountOf(amount, currency);
  return minor === undefined
    ? undefined
    : { currency, balance: sign === "D" ? -minor : minor };
}

/** Value date, day of the entry, `R` of a reversal, credit or debit, the currency's last letter, amount, references. */
const ENTRY = /^(\d\d)(\d\d)(\d\d)(?:(\d\d)(\d\d))?(R?)([CD])[A-Z]?(\d[\d,]*)([A-Z].*)$/;

interface Entry {
  /** True for a credit, and for a reversed debit. */
  hasCome: boolean;
  credit: Credit;
}

function entryOf(text: string, currency: string): Entry | undefined {
  const [, year, month, date, bookedMonth = month, bookedDate = date, ...more] =
    ENTRY.exec(text) ?? [];
  const [reversal, direction, sum = "", references = ""] = more;
  const amount = amountOf(sum, currency);
  if (amount === undefined) return undefined;
  // The booking date and the value date may fall on different sides of New Year.
  const apart = Number(bookedMonth) - Number(month);
  const bookedYear = 2_000 + Number(year) + (apart > 6 ? -1 : apart < -6 ? 1 : 0);
  const [, bankReference = null] = /\/\/(\S+)/.exec(references) ?? [];
  const day = `${bookedYear}-${bookedMonth}-${bookedDate}`;
  const credit = {
    day,
    amount,
    currency,
    bankReference,
    name: null,
    iban: null,
    text: "",
  };
  return { hasCome: (direction === "C") === (reversal === ""), credit };
}

function enter(page: Page, { hasCome, credit }: Entry): void {
  page.balance += hasCome ? credit.amount : -credit.amount;
  page.entry = hasCome ? credit : undefined;
  if (hasCome) page.statement.credits.push(credit);
  else page.statement.debits++;
}
