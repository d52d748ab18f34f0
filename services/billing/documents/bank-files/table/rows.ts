/**
 * Converts the rows of a bank's CSV or .xlsx export into payments, and skips the rows that are balances or remarks. The
 * functions are pure.
 */

import { findCurrencyProblem, getCurrencyDigits } from "#shared/formats/currency";
import { createFinding, type Finding, toLeftOut } from "#shared/tables/findings";
import { type Line, toColumnIndex } from "#shared/tables/grid";
import { parseNumberText } from "#shared/tables/numbers";
import { type Row, type Table, TOO_MANY_CELLS } from "#shared/tables/read-table";
import { isIban, normalizeIban } from "../../basics/iban.ts";
import { StatementInvalidError } from "../errors.ts";
import type { Entry, PaymentDetails } from "../parsed-statement.ts";
import type { BANK_COLUMNS } from "./columns.ts";
import { findContinuations, isCollective } from "./continuation.ts";
import {
  isAccountLabel,
  isBalance,
  isBooked,
  isCredit,
  isDebit,
  isFailed,
  isPending,
  isReversal,
  parseBalanceLabel,
} from "./words.ts";

export type BankTable = Table<typeof BANK_COLUMNS>;
type ColumnName = keyof typeof BANK_COLUMNS;
type BankRow = Row<typeof BANK_COLUMNS>;

/** A table row that records a payment, as opposed to a balance or a remark. */
export interface PaymentRow {
  line: number;
  cells: Line["cells"];
  /** The account that the row belongs to, if the table has a column for it. */
  account: string | undefined;
  /** The payment, followed by a separate debit if the bank has charged a fee on top of it. */
  entries: Entry[];
  /** The account's balance after this row, if the row gives it. */
  balance: number | undefined;
}

export function throwInvalidLine(line: number, fault: Finding): never {
  throw new StatementInvalidError(line, fault.message, fault);
}

const throwInvalidCell = (
  line: number,
  column: ColumnName,
  { code, message, values }: Finding,
): never =>
  throwInvalidLine(
    line,
    createFinding(code, `Its ${column} ${message}.`, { ...values, column }),
  );

export const findColumn = ({ report }: BankTable, name: ColumnName) =>
  report.columns.find(({ readAs }) => readAs === name);

const AMOUNT_COLUMNS = ["amount", "credit", "debit"] as const;
const TEXT_COLUMNS = ["kind", "name", "payer", "payee", "text"];
const CURRENCY_SYMBOLS: Readonly<Record<string, string>> = {
  "€": "EUR",
  "£": "GBP",
  "₴": "UAH",
};
const CURRENCY_SUFFIX = /[ (]([A-Z]{3}|[€£₴])\)?$/;

/**
 * Returns the currency that the heading of an amount column names, as in `Betrag (€)` or `Gutschrift in CHF`. It takes
 * precedence over a currency column, because in such a table that column gives the payment's original currency before
 * conversion.
 */
function findHeadingCurrency(table: BankTable): string | undefined {
  return AMOUNT_COLUMNS.map(
    (name) => CURRENCY_SUFFIX.exec(findColumn(table, name)?.heading ?? "")?.[1],
  )
    .map((suffix = "") => CURRENCY_SYMBOLS[suffix] ?? suffix)
    .find((code) => code !== "" && !findCurrencyProblem(code));
}

/**
 * Rejects a debit column that has both positive and negative amounts. Banks write either all debits with a minus or
 * none, so with mixed signs some rows may be incoming money.
 */
function checkDebitColumn(rows: readonly BankRow[]): void {
  const [negativeRow, positiveRow] = [-1, 1].map((sign) =>
    rows.find(({ values }) => Math.sign(values.debit ?? 0) === sign),
  );
  if (negativeRow && positiveRow)
    throwInvalidLine(
      Math.max(negativeRow.line, positiveRow.line),
      createFinding(
        "BANK_SIGNS_MIXED",
        "The column of debits has amounts with and without a minus, so one kind may be money that came back. Move those to the credits.",
      ),
    );
}

function readSignedAmount({ line, values }: BankRow, hasDirection: boolean): number {
  const { amount = 0, credit = 0, debit = 0, direction } = values;
  if (credit !== 0 && debit !== 0)
    throwInvalidLine(
      line,
      createFinding("BANK_BOTH_SIDES", "It has both a credit and a debit."),
    );
  if (credit !== 0 || debit !== 0) return credit - Math.abs(debit);
  if (!hasDirection || amount === 0) return amount;
  if (isDebit(direction) || direction === "-") return -Math.abs(amount);
  if ((isCredit(direction) || direction === "+") && amount > 0) return amount;
  return throwInvalidLine(
    line,
    createFinding(
      "BANK_DIRECTION_INVALID",
      "Its direction must be debit or credit (D or C, S or H, Af or Bij), and agree with the sign. If the amounts have signs, leave the column out with columns=ignore:…",
    ),
  );
}

const normalizeText = (text: string | undefined): string | null =>
  text?.normalize("NFC").replace(/\s+/g, " ") ?? null;

const joinTexts = (texts: readonly (string | undefined)[]): string =>
  normalizeText(texts.filter(Boolean).join(" ")) ?? "";

/** The settings that apply to all rows of a table. */
interface TableLayout {
  /** The building's IBAN. */
  ownIban: string;
  /** The building's currency, in which the amounts were read. */
  currency: string;
  headingCurrency: string | undefined;
  /** The spreadsheet letter of each recognised column, by column name, such as `{ day: "A" }`. */
  letters: Partial<Record<string, string>>;
  /** The indexes of the columns in which a following row may continue a payment's text. */
  textColumns: number[];
}

function findSkipReason(
  { values, faults = {} }: BankRow,
  cells: Line["cells"],
): Finding | undefined {
  const counterparty = values.name ?? values.payer ?? values.payee ?? values.iban;
  if (!counterparty && cells.some((cell) => isBalance(cell?.text)))
    return createFinding("LINE_IS_BALANCE", "is a balance");
  if (values.day === undefined && values.status === undefined) {
    if (cells.some((cell) => parseBalanceLabel(cell?.text)))
      return createFinding("LINE_IS_BALANCE", "is a balance");
    if (isAccountLabel(cells[0]?.text))
      return createFinding("LINE_IS_REMARK", "is a remark");
  }
  if (
    ![...AMOUNT_COLUMNS, "fee" as const].some((name) => name in values || name in faults)
  )
    return createFinding("AMOUNT_MISSING", "has no amount");
  return isFailed(values.status)
    ? createFinding("BANK_NOT_CARRIED_OUT", "was not carried out")
    : undefined;
}

function checkRow(
  { line, values, faults = {} }: BankRow,
  pending: boolean,
  { letters: columnLetters }: TableLayout,
): void {
  const { status, day } = values;
  if (status !== undefined && !pending && !isBooked(status))
    throwInvalidLine(
      line,
      createFinding(
        "BANK_STATUS_UNKNOWN",
        `It is not known whether "${status}" means booked. If all rows are, send columns=ignore:${columnLetters.status}.`,
      ),
    );
  for (const name of [...AMOUNT_COLUMNS, "fee", "direction", "text", "status"] as const)
    if (faults[name]) throwInvalidCell(line, name, faults[name]);
  if (day === undefined && !pending)
    throwInvalidCell(
      line,
      "day",
      faults.day ?? createFinding("VALUE_MISSING", "is missing"),
    );
}

/**
 * Rejects a row with more cells than the header if it has an invalid value, or if its amounts may have shifted to other
 * columns. Cells shift when a text or a number contains an unquoted separator.
 */
function checkLongRow(
  { line, faults, extraCells = 0 }: BankRow,
  cells: Line["cells"],
  { letters: columnLetters }: TableLayout,
): void {
  if (extraCells === 0) return;
  const amountIndexes = [...AMOUNT_COLUMNS, "balance"]
    .flatMap((name) => columnLetters[name] ?? [])
    .map(toColumnIndex);
  const hasAmountsAtOffset = (offset: number): boolean => {
    const shiftedCells = amountIndexes.flatMap((index) => cells[index + offset] ?? []);
    return (
      shiftedCells.length > 0 &&
      shiftedCells.every(({ text }) => parseNumberText(text) && !/\p{L}{4}/u.test(text))
    );
  };
  if (
    faults ||
    Array.from({ length: extraCells }, (_, index) => index + 1).some(hasAmountsAtOffset)
  )
    throwInvalidLine(line, {
      ...TOO_MANY_CELLS,
      message: `It ${TOO_MANY_CELLS.message}.`,
    });
}

function readCurrency({ line, values }: BankRow, layout: TableLayout): string {
  const statedCurrency =
    layout.headingCurrency ?? values.currency?.toUpperCase() ?? layout.currency;
  const currency = CURRENCY_SYMBOLS[statedCurrency] ?? statedCurrency;
  if (
    findCurrencyProblem(currency) ||
    getCurrencyDigits(currency) !== getCurrencyDigits(layout.currency)
  )
    throwInvalidLine(
      line,
      createFinding(
        "BANK_OTHER_CURRENCY",
        `It is in ${currency}; the building's currency is ${layout.currency}.`,
      ),
    );
  return currency;
}

/**
 * Matches a `kind` that says more than the type of transaction, such as `Gutschrift Auftraggeber: Ann Oak`. It has a
 * colon or at least three words.
 */
const DESCRIPTIVE_KIND = /:| \S+ /;

/**
 * Returns the text of a payment's own row. A bare type such as `Gutschrift` is used only if there is no other text,
 * because a credit and its reversal are paired by their equal texts.
 */
function readText({ values: { kind, text } }: BankRow, hasName: boolean): string {
  const mayNamePayer = !hasName && DESCRIPTIVE_KIND.test(kind?.slice(0, 100) ?? "");
  return joinTexts(!text || mayNamePayer ? [kind, text] : [text]);
}

function buildEntries(
  row: BankRow,
  continuation: readonly Line[],
  pending: boolean,
  layout: TableLayout,
): Entry[] {
  const { values } = row;
  const { ownIban, letters: columnLetters, textColumns } = layout;
  const { day = null, fee } = values;
  const currency = readCurrency(row, layout);
  const buildEntry = (
    amount: number,
    details: PaymentDetails,
    reversal = false,
  ): Entry => ({
    ...details,
    day,
    amount,
    currency,
    pending,
    reversal,
    unsplit: false,
    booking: { total: amount, reference: null },
    identity: [
      day ?? "",
      Math.abs(amount),
      currency,
      null,
      details.name,
      details.iban,
      details.text,
    ],
  });
  const amount = readSignedAmount(row, "direction" in columnLetters);
  // The other party is the payer of a credit, or the payee of a debit. In a table without a `payer` column, `payee`
  // names the other party in both directions.
  const partyName = amount > 0 && columnLetters.payer ? values.payer : values.payee;
  const partyIban = amount > 0 ? values.payerIban : values.payeeIban;
  const iban = normalizeIban(values.iban ?? partyIban ?? "");
  const name = normalizeText(values.name ?? partyName);
  const text = readText(row, name !== null);
  // The parts of a collective payment are left out, so that one payer's reference doesn't claim the whole sum.
  const unsplit = isCollective({ text, amount }, continuation, textColumns);
  const furtherTexts = (unsplit ? [] : continuation).flatMap(({ cells }) =>
    textColumns.map((index) => cells[index]?.text),
  );
  const payment = buildEntry(
    amount,
    {
      name,
      iban: iban !== ownIban && isIban(iban) ? iban : null,
      text: joinTexts([text, ...furtherTexts]),
    },
    values.returnReason !== undefined || isReversal(values.kind),
  );
  payment.unsplit = unsplit;
  if (!fee) return [payment];
  return [
    payment,
    buildEntry(-Math.abs(fee), {
      name: null,
      iban: null,
      text: `Fee: ${readText(row, true)}`,
    }),
  ];
}

/**
 * Converts the table's rows into payments. Rows that are not payments are skipped, and added to `table.leftOut`.
 * @throws StatementInvalidError
 */
export function parsePaymentRows(
  table: BankTable,
  ownIban: string,
  currency: string,
): PaymentRow[] {
  const cellsByLine = new Map(table.lines.map(({ line, cells }) => [line, cells]));
  const columnLetters: TableLayout["letters"] = Object.fromEntries(
    table.report.columns.flatMap(({ readAs, column }) =>
      readAs ? [[readAs, column]] : [],
    ),
  );
  const layout = {
    ownIban,
    currency,
    letters: columnLetters,
    textColumns: table.report.columns
      .filter(({ readAs }) => TEXT_COLUMNS.includes(readAs ?? ""))
      .map(({ column }) => toColumnIndex(column)),
    headingCurrency: findHeadingCurrency(table),
  };
  const dayIndex = toColumnIndex(columnLetters.day ?? "A");
  checkDebitColumn(table.rows);
  const skipReasons = new Map(
    table.rows.map((row) => [
      row.line,
      findSkipReason(row, cellsByLine.get(row.line) ?? []),
    ]),
  );
  const continuations = findContinuations(
    table.lines,
    new Set(table.rows.flatMap(({ line }) => (skipReasons.get(line) ? [] : line))),
    ({ line, cells }) =>
      skipReasons.get(line)?.code === "AMOUNT_MISSING" &&
      !cells[dayIndex] &&
      layout.textColumns.some((index) => cells[index]),
  );
  const joinedLines = new Set<number>();
  return table.rows.flatMap((row): PaymentRow[] => {
    const { line, values } = row;
    if (joinedLines.has(line)) return [];
    const cells = cellsByLine.get(line) ?? [];
    const reason = skipReasons.get(line);
    if (reason?.code !== "LINE_IS_BALANCE" && "day" in values)
      checkLongRow(row, cells, layout);
    if (reason) {
      table.leftOut.push(toLeftOut(`line ${line}`, reason));
      return [];
    }
    const pending = isPending(values.status) || isPending(cells[dayIndex]?.text);
    checkRow(row, pending, layout);
    const continuation = continuations.get(line) ?? [];
    const entries = buildEntries(row, continuation, pending, layout);
    if (!entries[0]?.unsplit)
      for (const joined of continuation) joinedLines.add(joined.line);
    return [
      { line, cells, account: values.ownAccount, entries, balance: values.balance },
    ];
  });
}
