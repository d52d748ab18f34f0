/** Parses a table that was exported from online banking, as CSV or .xlsx, into statements. */

import { type AppError, InvalidInputError } from "#backbone/basics";
import { MalformedBodyError } from "#shared/tables/errors";
import { createFinding, type Finding } from "#shared/tables/findings";
import type { Layout } from "#shared/tables/layout";
import { TABLE_LIMITS } from "#shared/tables/limits";
import { readTable } from "#shared/tables/read-table";
import type { LeftOut, TableOptions, TableReport } from "#shared/tables/schemas";
import { CurrencyMissingError } from "../../invoices/errors.ts";
import { StatementInvalidError } from "../errors.ts";
import type { Statement } from "../parsed-statement.ts";
import { readBalanceLines, readBalances } from "./balances.ts";
import {
  checkAmbiguousColumns,
  checkIbanColumn,
  checkSigns,
  checkSingleExport,
  checkTextColumn,
} from "./checks.ts";
import { BANK_COLUMNS } from "./columns.ts";
import { describeLayout } from "./layout.ts";
import { findAccount } from "./own-account.ts";
import {
  type BankTable,
  findColumn,
  parsePaymentRows,
  throwInvalidLine,
} from "./rows.ts";

/** The options, such as column assignments, that a manager has given for tables with these headings. */
export interface ColumnMapping {
  headings: string;
  options: TableOptions;
}

export interface ExportSettings {
  /** The building's IBAN. */
  own: string;
  /**
   * The IBANs of all buildings that the file may belong to. It is set only while the file's building is being
   * determined.
   */
  candidates?: readonly string[];
  now: Date;
  currency?: string | null;
  options?: TableOptions;
  /**
   * The options that a manager gave most recently for one of the building's tables. They are reused for a table with
   * the same headings.
   */
  remembered?: ColumnMapping | undefined;
  layouts?: readonly Layout[];
}

export interface TableImportInfo {
  table: TableReport;
  leftOut: LeftOut[];
  leftOutCount: number;
  /**
   * Names the columns from which the payments' keys (fingerprints) are computed. Keys from tables with different
   * layouts can't be compared.
   */
  layout: string;
  mapping?: ColumnMapping;
}

/**
 * The maximum number of lines in an export. It allows for the maximum numbers of incoming and outgoing payments, plus
 * lines with balances and pending entries.
 */
export const MAX_EXPORT_LINES = 250_000;

const isInputError = (error: unknown): error is AppError =>
  error instanceof InvalidInputError || error instanceof MalformedBodyError;

/**
 * Reads the table. The options that were remembered from an earlier import are applied if the headings are the same.
 * @returns the table, and the options with which it was read
 */
async function openTable(
  bytes: Buffer,
  { own: ownIban, now, currency, options = {}, remembered, layouts }: ExportSettings,
): Promise<[BankTable, TableOptions]> {
  const readWithOptions = async (
    tableOptions: TableOptions,
  ): Promise<[BankTable, TableOptions]> => [
    await readTable(
      bytes,
      // If the building has no currency, EUR is assumed here, only so that the file can be checked for being a table.
      // `buildStatements` then rejects the import because of the missing currency.
      {
        columns: BANK_COLUMNS,
        required: ["day"],
        money: {
          names: ["amount", "credit", "debit"],
          verifiedBy: "balance",
          needsCents: true,
        },
        layouts,
        now,
        currency: currency ?? "EUR",
        maxLines: MAX_EXPORT_LINES,
        allowsLongRows: true,
      },
      { country: ownIban.slice(0, 2), ...tableOptions },
    ),
    tableOptions,
  ];
  const tryRead = (tableOptions: TableOptions) =>
    readWithOptions(tableOptions).catch((error: unknown) =>
      isInputError(error) ? undefined : Promise.reject(error),
    );
  if (!remembered) return readWithOptions(options);
  // Remembered options are recognised by the table's headings. Options saved for a table without headings would
  // therefore match any file, so first try to read the file without them.
  const withoutMapping = remembered.headings === "" ? await tryRead(options) : undefined;
  if (withoutMapping) return withoutMapping;
  const withMapping = await tryRead({
    ...remembered.options,
    ...options,
    // The next file may be in another encoding, which a remembered code page would garble.
    encoding: options.encoding,
  });
  return withMapping && withMapping[0].layout.headings === remembered.headings
    ? withMapping
    : readWithOptions(options);
}

function checkAmountColumns(table: BankTable): void {
  const [amount, credit, debit] = (["amount", "credit", "debit"] as const).map((name) =>
    findColumn(table, name),
  );
  if (!amount && !(credit && debit))
    throwInvalidLine(
      Math.max(1, table.report.headerLine),
      createFinding(
        "BANK_AMOUNT_COLUMN_MISSING",
        "The table must have a column of amounts, or one of credits and one of debits. Name them like this: columns=amount:C, or columns=credit:C,debit:D.",
      ),
    );
}

/**
 * Calls `parseTable`, and adds the table's description to any StatementInvalidError that it throws. The client needs
 * the list of columns, so that the user can assign them by hand.
 */
function attachTableToErrors<T>(table: unknown, parseTable: () => T): T {
  try {
    return parseTable();
  } catch (error) {
    if (table && error instanceof StatementInvalidError) error.data.table = table;
    throw error;
  }
}

/**
 * Parses a bank's CSV or .xlsx export into one statement for each account in it, and reports how the table was read.
 * @throws StatementInvalidError, CurrencyMissingError, TooMuchWorkError
 */
export async function readExport(
  bytes: Buffer,
  settings: ExportSettings,
): Promise<{ statements: Statement[]; table: TableImportInfo }> {
  const [table, { sheet: _, encoding: __, ...usedOptions }] = await openTable(
    bytes,
    settings,
  ).catch((error: unknown) => {
    if (!isInputError(error)) throw error;
    const [, line = 1] = /[Ll]ine (\d+)/.exec(error.message) ?? [];
    const [firstFinding] = (error.data.errors ?? []) as Partial<Finding>[];
    const { code = "BANK_FILE_INVALID", values } = firstFinding ?? {};
    return attachTableToErrors(error.data.table, () =>
      throwInvalidLine(
        Number(line),
        createFinding(
          code === "COLUMN_MISSING" ? "BANK_DAY_COLUMN_MISSING" : code,
          `It is not CAMT.052, CAMT.053, CAMT.054 or MT940. As a table: ${error.message}`,
          values,
        ),
      ),
    );
  });
  const statements = attachTableToErrors(table.report, () =>
    buildStatements(table, settings),
  );
  const { report, leftOut } = table;
  const { headings, columns } = table.layout;
  const options = { ...usedOptions, ...(columns && { columns }) };
  return {
    statements,
    table: {
      table: report,
      leftOut: leftOut.slice(0, TABLE_LIMITS.maxTold),
      leftOutCount: leftOut.length,
      layout: describeLayout(report),
      ...(Object.keys(options).length > 0 && {
        mapping: { headings, options },
      }),
    },
  };
}

function buildStatements(
  table: BankTable,
  { own: ownIban, candidates, currency }: ExportSettings,
): Statement[] {
  checkAmountColumns(table);
  checkAmbiguousColumns(table);
  if (!currency) throw new CurrencyMissingError();
  const paymentRows = parsePaymentRows(table, ownIban, currency);
  checkSigns(table, paymentRows);
  if (!candidates) checkTextColumn(table, paymentRows);
  // If the file names no account, assume that it is the building's own. If `candidates` is set, the caller is still
  // searching for the file's building, so nothing is assumed.
  const defaultAccount =
    findAccount(table, paymentRows, candidates ?? [ownIban]) ??
    (candidates ? "" : ownIban);
  if (!candidates) checkIbanColumn(table, paymentRows, [ownIban, defaultAccount]);
  const byAccount = Map.groupBy(
    paymentRows,
    ({ account }) => account?.replace(/^'/, "") ?? defaultAccount,
  );
  if (byAccount.size === 0) byAccount.set(defaultAccount, []);
  // Balance lines are ignored in a file with several accounts, because nothing says which account a line belongs to.
  const balanceLines = byAccount.size === 1 ? readBalanceLines(table, paymentRows) : [];
  return [...byAccount].map(([account, accountRows]): Statement => {
    checkSingleExport(table, accountRows);
    return {
      message: "csv",
      account,
      entries: accountRows.flatMap(({ entries }) => entries),
      ...readBalances(accountRows, balanceLines),
      continues: false,
    };
  });
}
