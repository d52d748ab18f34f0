/** Converts an uploaded statement file into transfer documents. This code runs in a worker thread. */
import { excerpt } from "#backbone/basics";
import { findCurrencyProblem } from "#shared/formats/currency";
import { type PackedList, packList } from "#shared/workers/packed";
import { isPlausibleDay } from "../basics/plausible-days.ts";
import { matchesIban } from "./account.ts";
import { listBankDays, mergeBankDays } from "./chain.ts";
import { findDuplicates } from "./duplicates.ts";
import {
  MAX_FILE_NAME_LENGTH,
  OtherAccountError,
  StatementTooLargeError,
  throwInvalidFile,
} from "./errors.ts";
import { markHeldCredits, markHeldDebits } from "./holds.ts";
import { buildTransfers, type StatementDoc, type TransferDoc } from "./model.ts";
import { deduplicateEntries, type KeyedEntry } from "./overlap.ts";
import {
  isBalanced,
  type MessageType,
  type PaymentDetails,
  type Statement,
} from "./parsed-statement.ts";
import { readStatements } from "./read.ts";
import type { ExportSettings, TableImportInfo } from "./table/read-export.ts";

/**
 * The maximum number of incoming payments in a file. The same limit applies separately to outgoing payments. A typical
 * CAMT.053 file reaches the upload size limit before it reaches this number.
 */
export const MAX_TRANSFERS = 100_000;
/**
 * The maximum number of characters in a payment's text. The limit is generous, because banks normally pass on only 140
 * characters.
 */
export const MAX_PAYMENT_TEXT_LENGTH = 10_000;
export const MAX_PAYER_LENGTH = 500;
/**
 * The maximum number of daily balances kept of one file (ten years). It is limited because they are stored in the
 * statement's document.
 */
const MAX_BANK_DAYS = 3_660;

function checkSizes(payments: readonly PaymentDetails[], direction: string): void {
  if (payments.length > MAX_TRANSFERS)
    throw new StatementTooLargeError(`${MAX_TRANSFERS} ${direction} payments`);
  for (const { text, name, iban } of payments) {
    if (text.length > MAX_PAYMENT_TEXT_LENGTH)
      throw new StatementTooLargeError(
        `${MAX_PAYMENT_TEXT_LENGTH} characters in a payment's text`,
      );
    if ([name, iban].some((value) => (value?.length ?? 0) > MAX_PAYER_LENGTH))
      throw new StatementTooLargeError(
        `${MAX_PAYER_LENGTH} characters in a payer's name or IBAN`,
      );
  }
}

/**
 * The message types in order of preference, for a payment that is in several of them. A notification (camt.054) comes
 * first, because it lists the payments of a batch, where a statement may have only their sum.
 */
const MOST_DETAILED_FIRST: readonly MessageType[] = [
  "camt.054",
  "camt.053",
  "camt.052",
  "mt940",
  "csv",
];

async function collectEntries(statements: readonly Statement[]): Promise<KeyedEntry[]> {
  const allEntries = (await deduplicateEntries(statements)).filter(
    ({ amount }) => amount !== 0,
  );
  let bookedEntries: KeyedEntry[] = [];
  for (const message of MOST_DETAILED_FIRST) {
    const messageEntries = allEntries.filter(
      (entry) => entry.message === message && !entry.pending,
    );
    const duplicates = await findDuplicates(messageEntries, bookedEntries);
    bookedEntries = bookedEntries.concat(
      messageEntries.filter(({ key }) => !duplicates.has(key)),
    );
  }
  return bookedEntries.concat(allEntries.filter(({ pending }) => pending));
}

const MAX_LISTED_NAMES = 20;
const shortenNameList = (names: readonly string[]): string[] =>
  [...new Set(names)]
    .slice(0, MAX_LISTED_NAMES)
    .map((name) => excerpt(name, MAX_FILE_NAME_LENGTH));

/**
 * Parses a bank file, and returns the credits and debits of the building's account as transfer documents, together with
 * a summary of the file.
 * @param ownIban the building's IBAN
 * @throws StatementInvalidError, OtherAccountError, StatementTooLargeError
 */
export async function transfersInFile(
  file: Buffer,
  ownIban: string,
  statementInfo: Parameters<typeof buildTransfers>[2],
  tableSettings: Omit<ExportSettings, "own" | "now"> = {},
): Promise<
  Record<"transfers" | "outgoing", PackedList<TransferDoc>> &
    Partial<TableImportInfo> &
    Pick<StatementDoc, "from" | "to"> &
    Required<Pick<StatementDoc, "debits" | "reading" | "bankDays">>
> {
  const { form, statements, otherFiles, table } = await readStatements(file, {
    ...tableSettings,
    own: ownIban,
    now: statementInfo.createdAt,
  });
  const { ownStatements = [], otherStatements = [] } = Object.groupBy(
    statements,
    ({ account }) =>
      matchesIban(account, ownIban) ? "ownStatements" : "otherStatements",
  );
  const otherAccounts = shortenNameList(otherStatements.map(({ account }) => account));
  if (ownStatements.length === 0)
    throw new OtherAccountError(otherAccounts.join(", "), ownIban);
  const {
    pending: pendingEntries = [],
    credits = [],
    debits = [],
  } = Object.groupBy(await collectEntries(ownStatements), (entry) =>
    entry.pending ? "pending" : entry.amount > 0 ? "credits" : "debits",
  );
  checkSizes(credits, "incoming");
  checkSizes(debits, "outgoing");
  const entryInObsoleteCurrency = [...credits, ...debits].find(({ currency }) =>
    findCurrencyProblem(currency),
  );
  if (entryInObsoleteCurrency)
    throwInvalidFile(
      undefined,
      1,
      `The account is in ${entryInObsoleteCurrency.currency}, which is no currency in use.`,
    );
  const misdatedEntry = [...credits, ...debits].find(
    ({ day }) => day && !isPlausibleDay(day, statementInfo.createdAt),
  );
  if (misdatedEntry)
    throwInvalidFile(
      undefined,
      1,
      `An entry is dated ${misdatedEntry.day}. Check its year.`,
    );
  const reversals = debits.filter(({ reversal }) => reversal);
  const statementsInCurrency = ownStatements.filter(({ entries }) =>
    entries.every(({ currency }) => currency === (tableSettings.currency ?? currency)),
  );
  const bankDays = mergeBankDays(statementsInCurrency.flatMap(listBankDays)).slice(
    -MAX_BANK_DAYS,
  );
  const days = [...credits, ...debits, ...bankDays]
    .flatMap(({ day }) => day ?? [])
    .sort();
  const [from, to] = [days[0], days.at(-1)];
  const balanceChecks = ownStatements.map(isBalanced).filter((result) => result !== null);
  return {
    transfers: await packList(
      buildTransfers(markHeldCredits(credits, reversals), form, statementInfo),
    ),
    ...table,
    debits: debits.length,
    bankDays,
    ...(from && to && { from, to }),
    outgoing: await packList(buildTransfers(markHeldDebits(debits), form, statementInfo)),
    reading: {
      pending: pendingEntries.length,
      reversedCredits: reversals.length,
      otherAccounts,
      otherFiles: shortenNameList(otherFiles),
      balanced: balanceChecks.length === 0 ? null : balanceChecks.every(Boolean),
    },
  };
}
