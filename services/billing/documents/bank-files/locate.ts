/** Finds the buildings that the accounts in a bank file belong to. This code runs in a worker thread. */
import { excerpt } from "#backbone/basics";
import { matchesIban } from "./account.ts";
import { MAX_FILE_NAME_LENGTH, StatementTooLargeError } from "./errors.ts";
import { readStatements } from "./read.ts";
import type { ExportSettings } from "./table/read-export.ts";

const MAX_ACCOUNTS = 500;

/**
 * Returns each account that the file names, with the ids of the buildings whose IBAN matches that account.
 * @throws StatementInvalidError, StatementTooLargeError
 */
export async function locateAccounts(
  file: Buffer,
  buildings: readonly { id: string; iban: string }[],
  settings: ExportSettings,
): Promise<{ account: string; buildingIds: string[] }[]> {
  const candidates = buildings.map(({ iban }) => iban);
  const { statements } = await readStatements(file, { ...settings, candidates });
  const accounts = new Set(statements.flatMap(({ account }) => account || []));
  if (accounts.size > MAX_ACCOUNTS)
    throw new StatementTooLargeError(`${MAX_ACCOUNTS} accounts`);
  return [...accounts].map((account) => ({
    account: excerpt(account, MAX_FILE_NAME_LENGTH),
    buildingIds: buildings.flatMap(({ id, iban }) =>
      matchesIban(account, iban) ? id : [],
    ),
  }));
}
