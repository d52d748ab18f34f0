/**
 * Renames a payer account when the name of its owner or tenant is corrected, so that letters and the matching of bank
 * transfers use the new name immediately.
 */
import type { Tx } from "#backbone";
import { nameKey } from "#shared/text/name-key";
import { collectPayerDetails, withAccountChanges } from "../payers/account.ts";
import { AccountBook } from "../payers/book.ts";
import { loadAccounts, saveBook } from "../payers/load.ts";
import { hasNoLogin } from "./identity.ts";
import type { Occupancy } from "./units.ts";

export async function renameAccounts(
  tx: Tx<"billing">,
  { listUnits }: Occupancy,
): Promise<void> {
  const renamedPayers = [...listUnits("owner"), ...listUnits("tenant")].flatMap(
    ({ unitId, holders, joint = [] }) =>
      [...holders, ...joint]
        .filter(hasNoLogin)
        .flatMap(({ name, knownAs = [], recordId, accountIds: [accountId] = [] }) =>
          name && accountId && knownAs.length > 0
            ? { unitId, name, knownAs, recordId, accountId }
            : [],
        ),
  );
  const book = new AccountBook(tx.now);
  await loadAccounts(
    tx,
    book,
    renamedPayers.map(({ accountId }) => accountId),
  );
  for (const { knownAs, ...payer } of renamedPayers) {
    const account = book.accounts.find(payer.accountId);
    if (!account) continue;
    const { name, address, names, isEdited } = account;
    // The account keeps its name if a manager has edited it and it already knows the new name, because the manager may
    // have restored the old name on purpose.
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
    if (updatedAccount !== account) book.accounts.put(updatedAccount);
  }
  await saveBook(tx, book);
}
