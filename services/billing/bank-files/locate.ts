/** Finds the buildings of the accounts in a bank file. Runs in a worker thread. */
import { excerpt } from "#backbone/basics";
import { isAccountOf } from "./account.ts";
import { MAX_FILE_NAME, StatementTooLargeError } from "./errors.ts";
import { readStatements } from "./read.ts";
import type { ExportSetting } from "./table/read-export.ts";

const MAX_ACCOUNTS = 500;

/** @throws StatementInvalidError, StatementTooLargeError */
export async function locateAccounts(
  file: Buffer,
  buildings: readonly { id: string; iban: string }[],
  setting: ExportSetting,
): Promise<{ account: string; buildingIds: string[] }[]> {
  const candidates = buildings.map(({ iban }) => iban);
  const { statements } = await readStatements(file, { ...setting, candidates });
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
