/** Reads a bank's export, as CSV or .xlsx, into statements. */

import { type AppError, InvalidInputError } from "#backbone/basics";
import { MalformedBodyError } from "#shared/tables/errors";
import { type Finding, finding } from "#shared/tables/findings";
import type { Layout } from "#shared/tables/layout";
import { TABLE_LIMITS } from "#shared/tables/limits";
import { readTable } from "#shared/tables/read-table";
import type { LeftOut, TableOptions, TableReport } from "#shared/tables/schemas";
import { CurrencyMissingError } from "../../invoices/errors.ts";
import type { Statement } from "../credit.ts";
import { StatementInvalidError } from "../errors.ts";
import { readBalanceLines, readBalances } from "./balances.ts";
import { checkOneExport, checkRivals, checkSigns } from "./checks.ts";
import { EXPORT } from "./columns.ts";
import { findAccount } from "./own-account.ts";
import { columnOf, type Export, fail, movementsOf } from "./rows.ts";

/** What a manager has said about tables with these headings. */
export interface Mapping {
  headings: string;
  options: TableOptions;
}

export interface ExportSetting {
  /** The building's IBAN. */
  own: string;
  /** Set while the file's building is sought: the IBANs of all that it may be. */
  candidates?: readonly string[];
  now: Date;
  currency?: string | null;
  options?: TableOptions;
  /** The options of the last table that had any. */
  remembered?: Mapping | undefined;
  layouts?: readonly Layout[];
}

export interface ExportRead {
  table: TableReport;
  leftOut: LeftOut[];
  leftOutCount: number;
  /** The columns that a payment's key is made of. Keys of different layouts can't be compared. */
  layout: string;
  mapping?: Mapping;
}

/** Room for the most incoming and outgoing payments, with balances and pending entries between them. */
export const MAX_EXPORT_LINES = 250_000;

const IN_KEY = ["day", "name", "payer", "payee", "iban", "text"];

const layoutOf = ({ columns }: TableReport): string =>
  columns
    .filter(({ readAs }) => IN_KEY.includes(readAs ?? ""))
    .map(({ readAs, heading, column }) => `${readAs}:${heading.toLowerCase() || column}`)
    .sort()
    .join();

const isRefusal = (error: unknown): error is AppError =>
  error instanceof InvalidInputError || error instanceof MalformedBodyError;

/** @returns the table, and the options with which it was read */
async function open(
  bytes: Buffer,
  { own, now, currency, options = {}, remembered, layouts }: ExportSetting,
): Promise<[Export, TableOptions]> {
  const read = async (used: TableOptions): Promise<[Export, TableOptions]> => [
    await readTable(
      bytes,
      // Without a currency, this only finds out whether the file is a table.
      {
        columns: EXPORT,
        required: ["day"],
        money: {
          names: ["amount", "credit", "debit"],
          provenBy: "balance",
          needsCents: true,
        },
        layouts,
        now,
        currency: currency ?? "EUR",
        maxLines: MAX_EXPORT_LINES,
        allowsLongRows: true,
      },
      { country: own.slice(0, 2), ...used },
    ),
    used,
  ];
  const attempt = (used: TableOptions) =>
    read(used).catch((error: unknown) =>
      isRefusal(error) ? undefined : Promise.reject(error),
    );
  if (!remembered) return read(options);
  // A mapping without headings would fit any file.
  const plain = remembered.headings === "" ? await attempt(options) : undefined;
  if (plain) return plain;
  const asBefore = await attempt({ ...remembered.options, ...options });
  return asBefore && asBefore[0].layout.headings === remembered.headings
    ? asBefore
    : read(options);
}

function checkAmounts(table: Export): void {
  const [amount, credit, debit] = (["amount", "credit", "debit"] as const).map((name) =>
    columnOf(table, name),
  );
  if (!amount && !(credit && debit))
    fail(
      Math.max(1, table.report.headerLine),
      finding(
        "BANK_AMOUNT_COLUMN_MISSING",
        "The table must have a column of amounts, or one of credits and one of debits. Name them like this: columns=amount:C, or columns=credit:C,debit:D.",
      ),
    );
}

/** With the columns, a screen can offer a mapping. */
function withTable<T>(table: unknown, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (table && error instanceof StatementInvalidError) error.data.table = table;
    throw error;
  }
}

/** @throws StatementInvalidError, CurrencyMissingError, TooMuchWorkError */
export async function readExport(
  bytes: Buffer,
  setting: ExportSetting,
): Promise<{ statements: Statement[]; table: ExportRead }> {
  const [table, { sheet: _, ...given }] = await open(bytes, setting).catch(
    (error: unknown) => {
      if (!isRefusal(error)) throw error;
      const [, line = 1] = /[Ll]ine (\d+)/.exec(error.message) ?? [];
      const [first] = (error.data.errors ?? []) as Partial<Finding>[];
      const { code = "BANK_FILE_INVALID", values } = first ?? {};
      return withTable(error.data.table, () =>
        fail(
          Number(line),
          finding(
            code === "COLUMN_MISSING" ? "BANK_DAY_COLUMN_MISSING" : code,
            `It is not CAMT.052, CAMT.053, CAMT.054 or MT940. As a table: ${error.message}`,
            values,
          ),
        ),
      );
    },
  );
  const statements = withTable(table.report, () => statementsOf(table, setting));
  const { report, leftOut } = table;
  const { headings, columns } = table.layout;
  const options = { ...given, ...(columns && { columns }) };
  return {
    statements,
    table: {
      table: report,
      leftOut: leftOut.slice(0, TABLE_LIMITS.maxTold),
      leftOutCount: leftOut.length,
      layout: layoutOf(report),
      ...(Object.keys(options).length > 0 && {
        mapping: { headings, options },
      }),
    },
  };
}

function statementsOf(
  table: Export,
  { own, candidates, currency }: ExportSetting,
): Statement[] {
  checkAmounts(table);
  checkRivals(table);
  if (!currency) throw new CurrencyMissingError();
  const movements = movementsOf(table, own, currency);
  checkSigns(table, movements);
  // A file that names no account is taken to be the building's.
  const named =
    findAccount(table, movements, candidates ?? [own]) ?? (candidates ? "" : own);
  const byAccount = Map.groupBy(
    movements,
    ({ account }) => account?.replace(/^'/, "") ?? named,
  );
  if (byAccount.size === 0) byAccount.set(named, []);
  // With several accounts, nothing says whose balance a line gives.
  const lines = byAccount.size === 1 ? readBalanceLines(table, movements) : [];
  return [...byAccount].map(([account, some]): Statement => {
    checkOneExport(table, some);
    return {
      message: "csv",
      account,
      entries: some.flatMap(({ entries }) => entries),
      ...readBalances(some, lines),
      continues: false,
    };
  });
}
