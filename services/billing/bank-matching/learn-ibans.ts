/**
 * Adds the sender's IBAN to a payer account after a reliable match, and removes it when the last such match is undone.
 * An IBAN that a manager has entered is never removed.
 */
import { nameKey } from "#shared/text/name-key";
import { type AccountDoc, withAccountChanges } from "../payers/account.ts";
import type { AccountBook } from "../payers/book.ts";
import type { ItemDoc } from "../payers/item.ts";
import { type AccountsTx, items } from "../payers/repository.ts";

/**
 * Adds the IBAN of a receipt or repayment to its payer account if the match is sure, and records in the item's
 * `ibanProof` what the match has proved. The item and its account must already be loaded.
 */
export function learnIban(
  { items, accounts, now }: AccountBook,
  itemId: string,
  isSure: boolean,
): void {
  const item = items.get(itemId);
  if (!item.iban) return;
  const account = accounts.get(item.accountId);
  const isNew = isSure && !account.ibans.includes(item.iban);
  items.put({ ...item, ibanProof: isNew ? "first" : isSure ? "further" : "none" });
  if (isNew)
    accounts.put(
      withAccountChanges(account, { ibans: [...account.ibans, item.iban] }, now),
    );
}

/**
 * Guesses whether an account has its IBAN from a source other than this match, which release 1.0.0 did not record. That
 * is assumed if the account has not changed since before the match, or if the sender has the payer's name.
 */
const hasOtherIbanSource = (
  account: AccountDoc,
  item: ItemDoc,
  sender: string | null,
): boolean =>
  account.updatedAt < item.createdAt || nameKey(sender ?? "") === nameKey(account.name);

/**
 * Removes an IBAN from the payer account when the match that added it is undone. The IBAN stays if another sure match
 * has it too.
 * @param item the receipt or repayment as it was before the match was undone, so that it still has its IBAN
 */
export async function forgetIban(
  tx: AccountsTx,
  { items: loadedItems, accounts, now }: AccountBook,
  item: ItemDoc,
  sender: string | null,
): Promise<void> {
  const { accountId, iban, ibanProof = "first" } = item;
  if (!iban || ibanProof !== "first") return;
  const account = accounts.get(accountId);
  if (!item.ibanProof && hasOtherIbanSource(account, item, sender)) return;
  const releasedIds = loadedItems.changed.flatMap((changedItem) =>
    changedItem.iban ? [] : changedItem._id,
  );
  const nextProof = await items(tx).findOne({
    accountId,
    iban,
    ibanProof: { $ne: "none" },
    _id: { $nin: releasedIds },
  });
  if (nextProof) {
    loadedItems.put({
      ...(loadedItems.find(nextProof._id) ?? nextProof),
      ibanProof: "first",
    });
    return;
  }
  accounts.put(
    withAccountChanges(
      account,
      { ibans: account.ibans.filter((accountIban) => accountIban !== iban) },
      now,
    ),
  );
}
