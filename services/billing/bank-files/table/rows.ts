/** Decides what each row of a bank's export is. Pure. */

import { currencyFault, exponentOf } from "#shared/formats/currency";
import { type Finding, finding, toLeftOut } from "#shared/tables/findings";
import { indexOfLetter, type Line } from "#shared/tables/grid";
import { writtenOf } from "#shared/tables/numbers";
import { type Row, type Table, TOO_MANY_CELLS } from "#shared/tables/read-table";
import { isIban, plainIban } from "../../basics/iban.ts";
import type { Details, Entry } from "../credit.ts";
import { StatementInvalidError } from "../errors.ts";
import type { EXPORT } from "./columns.ts";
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

export type Export = Table<typeof EXPORT>;
type Name = keyof typeof EXPORT;
type ExportRow = Row<typeof EXPORT>;

/** A row that moves money. */
export interface Movement {
  line: number;
  cells: Line["cells"];
  /** As the row names it. */
  account: string | undefined;
  /** The payment, and a fee that is charged on top of it. */
  entries: Entry[];
  /** After it. */
  balance: number | undefined;
}

export function fail(line: number, fault: Finding): never {
  throw new StatementInvalidError(line, fault.message, fault);
}

const failAt = (line: number, column: Name, { code, message, values }: Finding): never =>
  fail(line, finding(code, `Its ${column} ${message}.`, { ...values, column }));

export const columnOf = ({ report }: Export, name: Name) =>
  report.columns.find(({ readAs }) => readAs === name);

const MONEY = ["amount", "credit", "debit"] as const;
const SYMBOLS: Readonly<Record<string, string>> = { "€": "EUR", "£": "GBP", "₴": "UAH" };
const NAMED = /[ (]([A-Z]{3}|[€£₴])\)?$/;

/** `Betrag (€)`, `Gutschrift in CHF`. Beside such a heading, a column of currencies is about the original amount. */
function currencyInHeading(table: Export): string | undefined {
  return MONEY.map((name) => NAMED.exec(columnOf(table, name)?.heading ?? "")?.[1])
    .map((named = "") => SYMBOLS[named] ?? named)
    .find((code) => code !== "" && !currencyFault(code));
}

/** Banks write debits in their own column either all with a minus, or all without. */
function checkDebitColumn(rows: readonly ExportRow[]): void {
  const [minus, plain] = [-1, 1].map((sign) =>
    rows.find(({ values }) => Math.sign(values.debit ?? 0) === sign),
  );
  if (minus && plain)
    fail(
      Math.max(minus.line, plain.line),
      finding(
        "BANK_SIGNS_MIXED",
        "The column of debits has amounts with and without a minus, so one kind may be money that came back. Move those to the credits.",
      ),
    );
}

function amountOf({ line, values }: ExportRow, hasDirection: boolean): number {
  const { amount = 0, credit = 0, debit = 0, direction } = values;
  if (credit !== 0 && debit !== 0)
    fail(line, finding("BANK_BOTH_SIDES", "It has both a credit and a debit."));
  if (credit !== 0 || debit !== 0) return credit - Math.abs(debit);
  if (!hasDirection || amount === 0) return amount;
  if (isDebit(direction) || direction === "-") return -Math.abs(amount);
  if ((isCredit(direction) || direction === "+") && amount > 0) return amount;
  return fail(
    line,
    finding(
      "BANK_DIRECTION_INVALID",
      "Its direction must be debit or credit (D or C, S or H, Af or Bij), and agree with the sign. If the amounts have signs, leave the column out with columns=ignore:…",
    ),
  );
}

const tidy = (text: string | undefined): string | null =>
  text?.normalize("NFC").replace(/\s+/g, " ") ?? null;

/** What holds for all rows of a table. */
interface Layout {
  /** The building's IBAN. */
  own: string;
  /** The building's currency, in which the amounts were read. */
  currency: string;
  headedCurrency: string | undefined;
  /** The letter of each column that was found. */
  letters: Partial<Record<string, string>>;
}

function whyLeftOut(
  { values, faults = {} }: ExportRow,
  cells: Line["cells"],
): Finding | undefined {
  const isNamed = values.name ?? values.payer ?? values.payee ?? values.iban;
  if (!isNamed && cells.some((cell) => isBalance(cell?.text)))
    return finding("LINE_IS_BALANCE", "is a balance");
  if (values.day === undefined && values.status === undefined) {
    if (cells.some((cell) => parseBalanceLabel(cell?.text)))
      return finding("LINE_IS_BALANCE", "is a balance");
    if (isAccountLabel(cells[0]?.text)) return finding("LINE_IS_REMARK", "is a remark");
  }
  if (![...MONEY, "fee" as const].some((name) => name in values || name in faults))
    return finding("AMOUNT_MISSING", "has no amount");
  return isFailed(values.status)
    ? finding("BANK_NOT_CARRIED_OUT", "was not carried out")
    : undefined;
}

function checkRow(
  { line, values, faults = {} }: ExportRow,
  pending: boolean,
  { letters }: Layout,
): void {
  const { status, day } = values;
  if (status !== undefined && !pending && !isBooked(status))
    fail(
      line,
      finding(
        "BANK_STATUS_UNKNOWN",
        `It is not known whether "${status}" means booked. If all rows are, send columns=ignore:${letters.status}.`,
      ),
    );
  for (const name of [...MONEY, "fee", "direction", "text", "status"] as const)
    if (faults[name]) failAt(line, name, faults[name]);
  if (day === undefined && !pending)
    failAt(line, "day", faults.day ?? finding("VALUE_MISSING", "is missing"));
}

/** A row with more cells than the header is safe unless a separator in a text or number may have moved its amounts. */
function checkLongRow(
  { line, faults, extraCells = 0 }: ExportRow,
  cells: Line["cells"],
  { letters }: Layout,
): void {
  if (extraCells === 0) return;
  const places = [...MONEY, "balance"]
    .flatMap((name) => letters[name] ?? [])
    .map(indexOfLetter);
  const fitsMovedBy = (by: number): boolean => {
    const moved = places.flatMap((at) => cells[at + by] ?? []);
    return (
      moved.length > 0 &&
      moved.every(({ text }) => writtenOf(text) && !/\p{L}{4}/u.test(text))
    );
  };
  if (faults || Array.from({ length: extraCells }, (_, at) => at + 1).some(fitsMovedBy))
    fail(line, { ...TOO_MANY_CELLS, message: `It ${TOO_MANY_CELLS.message}.` });
}

function currencyOf({ line, values }: ExportRow, layout: Layout): string {
  const written =
    layout.headedCurrency ?? values.currency?.toUpperCase() ?? layout.currency;
  const currency = SYMBOLS[written] ?? written;
  if (currencyFault(currency) || exponentOf(currency) !== exponentOf(layout.currency))
    fail(
      line,
      finding(
        "BANK_OTHER_CURRENCY",
        `It is in ${currency}; the building's currency is ${layout.currency}.`,
      ),
    );
  return currency;
}

function entriesOf(row: ExportRow, pending: boolean, layout: Layout): Entry[] {
  const { values } = row;
  const { own, letters } = layout;
  const { day = null, fee } = values;
  const currency = currencyOf(row, layout);
  const entryOf = (amount: number, told: Details, reversal = false): Entry => ({
    ...told,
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
      told.name,
      told.iban,
      told.text,
    ],
  });
  const amount = amountOf(row, "direction" in letters);
  // Where only one of the two columns exists, `payee` is the other side in both directions.
  const side = amount > 0 && letters.payer ? values.payer : values.payee;
  const iban = plainIban(values.iban ?? "");
  const text = tidy(letters.text ? values.text : values.kind) ?? "";
  const payment = entryOf(
    amount,
    {
      name: tidy(values.name ?? side),
      iban: iban !== own && isIban(iban) ? iban : null,
      text,
    },
    values.returnReason !== undefined || isReversal(values.kind),
  );
  if (!fee) return [payment];
  return [
    payment,
    entryOf(-Math.abs(fee), { name: null, iban: null, text: `Fee: ${text}` }),
  ];
}

/** Adds the rows that move no money to the table's `leftOut`. @throws StatementInvalidError */
export function movementsOf(table: Export, own: string, currency: string): Movement[] {
  const cellsOf = new Map(table.lines.map(({ line, cells }) => [line, cells]));
  const letters: Layout["letters"] = Object.fromEntries(
    table.report.columns.flatMap(({ readAs, column }) =>
      readAs ? [[readAs, column]] : [],
    ),
  );
  const layout = { own, currency, letters, headedCurrency: currencyInHeading(table) };
  const dayAt = indexOfLetter(letters.day ?? "A");
  checkDebitColumn(table.rows);
  return table.rows.flatMap((row): Movement[] => {
    const { line, values } = row;
    const cells = cellsOf.get(line) ?? [];
    const reason = whyLeftOut(row, cells);
    if (reason?.code !== "LINE_IS_BALANCE" && "day" in values)
      checkLongRow(row, cells, layout);
    if (reason) {
      table.leftOut.push(toLeftOut(`line ${line}`, reason));
      return [];
    }
    const pending = isPending(values.status) || isPending(cells[dayAt]?.text);
    checkRow(row, pending, layout);
    const entries = entriesOf(row, pending, layout);
    return [
      { line, cells, account: values.ownAccount, entries, balance: values.balance },
    ];
  });
}
