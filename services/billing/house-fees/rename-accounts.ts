/** An account follows the corrected name of its owner or tenant, so that letters and bank transfers have it at once. */
import type { Tx } from "#backbone";
import { nameKey } from "#shared/text/name-key";
import { changed, learned } from "../payers/account.ts";
import { Book } from "../payers/book.ts";
import { loadAccounts, saveBook } from "../payers/load.ts";
import { hasNoLogin } from "./identity.ts";
import type { Occupancy } from "./units.ts";

export async function renameAccounts(
  tx: Tx<"billing">,
  { unitsFor }: Occupancy,
): Promise<void> {
  const renamed = [...unitsFor("owner"), ...unitsFor("tenant")].flatMap(
    ({ unitId, holders, joint = [] }) =>
      [...holders, ...joint]
        .filter(hasNoLogin)
        .flatMap(({ name, knownAs = [], recordId, accountIds: [accountId] = [] }) =>
          name && accountId && knownAs.length > 0
            ? { unitId, name, knownAs, recordId, accountId }
            : [],
        ),
  );
  const book = new Book(tx.now);
  await loadAccounts(
    tx,
    book,
    renamed.map(({ accountId }) => accountId),
  );
  for (const { knownAs, ...payer } of renamed) {
    const account = book.accounts.find(payer.accountId);
    if (!account) continue;
    const { name, address, names, isEdited } = account;
    // A manager may have set an earlier name on purpose.
    const isOutdated =
      knownAs.includes(name) && !(isEdited && names.includes(nameKey(payer.name)));
    const facts = learned(account, {
      ...payer,
      payerId: null,
      ledger: null,
      address,
      email: null,
    });
    const after = changed(
      account,
      { ...facts, ...(isOutdated && { name: payer.name }) },
      tx.now,
    );
    if (after !== account) book.accounts.put(after);
  }
  await saveBook(tx, book);
}
