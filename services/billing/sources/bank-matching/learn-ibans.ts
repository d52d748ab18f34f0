/**
 * Adds the sender's IBAN to a payer account after a reliable match, and removes it when the last such match is undone.
 * An IBAN that the account had before the match is kept.
 */
import { nameKey } from "#shared/text/name-key";
import { type AccountDoc, withAccountChanges } from "../../books/payers/account.ts";
import type { AccountBook } from "../../books/payers/book.ts";
import type { ItemDoc } from "../../books/payers/item.ts";
import { type AccountsTx, items } from "../../books/payers/repository.ts";

/**
 * Adds the IBAN of a receipt or repayment (the item) to its payer account, if the match is reliable. The item's
 * `ibanProof` records the outcome: `first` if this match added the IBAN, `further` if the account had it already, and
 * `none` if the match is unreliable. The item and its account must already be loaded.
 */
export function learnIban(
  { items, accounts, now }: AccountBook,
  itemId: string,
  isSure: boolean,
): void {
  const item = items.get(itemId);
  if (!item.iban) return;
  const account = accounts.get(item.accountId);
  const isNewIban = isSure && !account.ibans.includes(item.iban);
  items.put({ ...item, ibanProof: isNewIban ? "first" : isSure ? "further" : "none" });
  if (isNewIban)
    accounts.put(
      withAccountChanges(account, { ibans: [...account.ibans, item.iban] }, now),
    );
}

/**
 * Guesses whether a payer account would have its IBAN even without this matched transfer. Release 1.0.0 did not record
 * where an IBAN came from. Returns true if the account was last changed before the match, or if the sender has the
 * payer's name.
 */
const hasOtherIbanSource = (
  account: AccountDoc,
  item: ItemDoc,
  sender: string | null,
): boolean =>
  account.updatedAt < item.createdAt || nameKey(sender ?? "") === nameKey(account.name);

/**
 * Removes an IBAN from the payer account when the match that added it is undone. The IBAN stays if another reliably
 * matched transfer came from it too.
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
  const unmatchedItemIds = loadedItems.changed.flatMap((changedItem) =>
    changedItem.iban ? [] : changedItem._id,
  );
  const otherMatchingItem = await items(tx).findOne({
    accountId,
    iban,
    ibanProof: { $ne: "none" },
    _id: { $nin: unmatchedItemIds },
  });
  if (otherMatchingItem) {
    loadedItems.put({
      ...(loadedItems.find(otherMatchingItem._id) ?? otherMatchingItem),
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
