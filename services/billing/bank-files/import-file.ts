/** Turns a statement file into transfers. Runs in a worker thread. */
import { excerpt } from "#backbone/basics";
import { currencyFault } from "#shared/formats/currency";
import { type Packed, pack } from "#shared/workers/packed";
import { isPlausibleDay } from "../basics/plausible-days.ts";
import { isAccountOf } from "./account.ts";
import { listBankDays, mergeBankDays } from "./chain.ts";
import { addsUp, type Details, type Message, type Statement } from "./credit.ts";
import {
  failIn,
  MAX_FILE_NAME,
  OtherAccountError,
  StatementTooLargeError,
} from "./errors.ts";
import { debitsWithHolds, withHolds } from "./holds.ts";
import { type StatementDoc, type TransferDoc, transfersOf } from "./model.ts";
import { entriesOnce, type Keyed } from "./overlap.ts";
import { readStatements } from "./read.ts";
import type { ExportRead, ExportSetting } from "./table/read-export.ts";
import { findTwins } from "./twins.ts";

/** More than fit into the largest CAMT.053 file. */
export const MAX_TRANSFERS = 100_000;
/** Characters. Banks pass on 140 of a text and of a name. */
export const MAX_PURPOSE = 10_000;
export const MAX_PAYER = 500;
/** Ten years. They are stored in the statement's document. */
const MAX_BANK_DAYS = 3_660;

function checkSizes(payments: readonly Details[], which: string): void {
  if (payments.length > MAX_TRANSFERS)
    throw new StatementTooLargeError(`${MAX_TRANSFERS} ${which} payments`);
  for (const { text, name, iban } of payments) {
    if (text.length > MAX_PURPOSE)
      throw new StatementTooLargeError(`${MAX_PURPOSE} characters in a payment's text`);
    if ([name, iban].some((one) => (one?.length ?? 0) > MAX_PAYER))
      throw new StatementTooLargeError(
        `${MAX_PAYER} characters in a payer's name or IBAN`,
      );
  }
}

/** A notification has the payments of a batch, where a statement may have only their sum. */
const MOST_DETAILED_FIRST: readonly Message[] = [
  "camt.054",
  "camt.053",
  "camt.052",
  "mt940",
  "csv",
];

async function entriesOf(statements: readonly Statement[]): Promise<Keyed[]> {
  const all = (await entriesOnce(statements)).filter(({ amount }) => amount !== 0);
  let booked: Keyed[] = [];
  for (const message of MOST_DETAILED_FIRST) {
    const told = all.filter((entry) => entry.message === message && !entry.pending);
    const twins = await findTwins(told, booked);
    booked = booked.concat(told.filter(({ key }) => !twins.has(key)));
  }
  return booked.concat(all.filter(({ pending }) => pending));
}

const MAX_LISTED = 20;
const listed = (names: readonly string[]): string[] =>
  [...new Set(names)].slice(0, MAX_LISTED).map((name) => excerpt(name, MAX_FILE_NAME));

/** @param own the building's IBAN @throws StatementInvalidError, OtherAccountError, StatementTooLargeError */
export async function transfersInFile(
  file: Buffer,
  own: string,
  about: Parameters<typeof transfersOf>[2],
  forTables: Omit<ExportSetting, "own" | "now"> = {},
): Promise<
  Record<"transfers" | "outgoing", Packed<TransferDoc>> &
    Partial<ExportRead> &
    Pick<StatementDoc, "from" | "to"> &
    Required<Pick<StatementDoc, "debits" | "reading" | "bankDays">>
> {
  const { form, statements, otherFiles, table } = await readStatements(file, {
    ...forTables,
    own,
    now: about.createdAt,
  });
  const { ours = [], others = [] } = Object.groupBy(statements, ({ account }) =>
    isAccountOf(account, own) ? "ours" : "others",
  );
  const otherAccounts = listed(others.map(({ account }) => account));
  if (ours.length === 0) throw new OtherAccountError(otherAccounts.join(", "), own);
  const {
    pending = [],
    credits = [],
    debits = [],
  } = Object.groupBy(await entriesOf(ours), (entry) =>
    entry.pending ? "pending" : entry.amount > 0 ? "credits" : "debits",
  );
  checkSizes(credits, "incoming");
  checkSizes(debits, "outgoing");
  const old = [...credits, ...debits].find(({ currency }) => currencyFault(currency));
  if (old)
    failIn(
      undefined,
      1,
      `The account is in ${old.currency}, which is no currency in use.`,
    );
  const misdated = [...credits, ...debits].find(
    ({ day }) => day && !isPlausibleDay(day, about.createdAt),
  );
  if (misdated)
    failIn(undefined, 1, `An entry is dated ${misdated.day}. Check its year.`);
  const reversals = debits.filter(({ reversal }) => reversal);
  const inCurrency = ours.filter(({ entries }) =>
    entries.every(({ currency }) => currency === (forTables.currency ?? currency)),
  );
  const bankDays = mergeBankDays(inCurrency.flatMap(listBankDays)).slice(-MAX_BANK_DAYS);
  const days = [...credits, ...debits, ...bankDays]
    .flatMap(({ day }) => day ?? [])
    .sort();
  const [from, to] = [days[0], days.at(-1)];
  const checked = ours.map(addsUp).filter((result) => result !== null);
  return {
    transfers: await pack(transfersOf(withHolds(credits, reversals), form, about)),
    ...table,
    debits: debits.length,
    bankDays,
    ...(from && to && { from, to }),
    outgoing: await pack(transfersOf(debitsWithHolds(debits), form, about)),
    reading: {
      pending: pending.length,
      reversedCredits: reversals.length,
      otherAccounts,
      otherFiles: listed(otherFiles),
      balanced: checked.length === 0 ? null : checked.every(Boolean),
    },
  };
}
