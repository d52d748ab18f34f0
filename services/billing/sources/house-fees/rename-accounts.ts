/**
 * Renames a payer account when the name of its owner or tenant is corrected, so that letters and the matching of bank
 * transfers use the new name immediately.
 */
import type { Tx } from "#backbone";
import { nameKey } from "#shared/text/name-key";
import { collectPayerDetails, withAccountChanges } from "../../books/payers/account.ts";
import { AccountBook } from "../../books/payers/book.ts";
import { loadAccounts, saveAccountBook } from "../../books/payers/load.ts";
import { hasNoLogin } from "./identity.ts";
import type { Occupancy } from "./units.ts";

export async function renameAccounts(
  tx: Tx<"billing">,
  { listUnits }: Occupancy,
): Promise<void> {
  const renamedPayers = [...listUnits("owner"), ...listUnits("tenant")].flatMap(
    ({ unitId, holders, joint: jointHolders = [] }) =>
      [...holders, ...jointHolders]
        .filter(hasNoLogin)
        .flatMap(({ name, knownAs = [], recordId, accountIds: [accountId] = [] }) =>
          name && accountId && knownAs.length > 0
            ? { unitId, name, knownAs, recordId, accountId }
            : [],
        ),
  );
  const accountBook = new AccountBook(tx.now);
  await loadAccounts(
    tx,
    accountBook,
    renamedPayers.map(({ accountId }) => accountId),
  );
  for (const { knownAs, ...payer } of renamedPayers) {
    const account = accountBook.accounts.find(payer.accountId);
    if (!account) continue;
    const { name, address, names, isEdited } = account;
    // Renames the account if it still has one of the payer's former names (`knownAs`). The exception is an account that
    // a manager has edited and that was already charged under the new name. The manager may then have restored the old
    // name on purpose.
    const isOutdated =
      knownAs.includes(name) && !(isEdited && names.includes(nameKey(payer.name)));
    const payerDetails = collectPayerDetails(account, {
      ...payer,
      payerId: null,
      ledger: null,
      address,
      email: null,
    });
    const updatedAccount = withAccountChanges(
      account,
      { ...payerDetails, ...(isOutdated && { name: payer.name }) },
      tx.now,
    );
    if (updatedAccount !== account) accountBook.accounts.put(updatedAccount);
  }
  await saveAccountBook(tx, accountBook);
}
