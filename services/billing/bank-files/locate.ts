/** Finds the buildings of the accounts in a bank file. Runs in a worker thread. */
import { excerpt } from "#backbone/basics";
import { isAccountOf } from "./account.ts";
import { MAX_FILE_NAME, StatementTooLargeError } from "./errors.ts";
import { readStatements } from "./read.ts";

const MAX_ACCOUNTS = 500;

/** @throws StatementInvalidError, StatementTooLargeError */
export async function locateAccounts(
  file: Buffer,
  buildings: readonly { id: string; iban: string }[],
  now: Date,
): Promise<{ account: string; buildingIds: string[] }[]> {
  // A table needs some currency to be read, but no amount is used here.
  const { statements } = await readStatements(file, { own: "", now, currency: "EUR" });
  const accounts = new Set(statements.flatMap(({ account }) => account || []));
  if (accounts.size > MAX_ACCOUNTS)
    throw new StatementTooLargeError(`${MAX_ACCOUNTS} accounts`);
  return [...accounts].map((account) => ({
    account: excerpt(account, MAX_FILE_NAME),
    buildingIds: buildings.flatMap(({ id, iban }) =>
      isAccountOf(account, iban) ? id : [],
    ),
  }));
}
