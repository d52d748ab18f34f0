/** An account learns an IBAN from a sure match, and forgets it with the last of them. One that a manager has typed stays. */
import { nameKey } from "#shared/text/name-key";
import { type AccountDoc, changed } from "../payers/account.ts";
import type { Book } from "../payers/book.ts";
import type { ItemDoc } from "../payers/item.ts";
import { items, type Writer } from "../payers/repository.ts";

/** The book has the item and its account. */
export function learnIban(
  { items, accounts, now }: Book,
  itemId: string,
  isSure: boolean,
): void {
  const item = items.get(itemId);
  if (!item.iban) return;
  const account = accounts.get(item.accountId);
  const isNew = isSure && !account.ibans.includes(item.iban);
  items.put({ ...item, ibanProof: isNew ? "first" : isSure ? "further" : "none" });
  if (isNew)
    accounts.put(changed(account, { ibans: [...account.ibans, item.iban] }, now));
}

/**
 * Release 1.0.0 did not note how an account got an IBAN. It stays if the account has not changed since before the match,
 * or if the bank names the payer as its holder.
 */
const isKnownOtherwise = (
  account: AccountDoc,
  item: ItemDoc,
  sender: string | null,
): boolean =>
  account.updatedAt < item.createdAt || nameKey(sender ?? "") === nameKey(account.name);

/** @param item as it was before its match was undone; in the book it has no IBAN any more */
export async function forgetIban(
  tx: Writer,
  { items: itemShelf, accounts, now }: Book,
  item: ItemDoc,
  sender: string | null,
): Promise<void> {
  const { accountId, iban, ibanProof = "first" } = item;
  if (!iban || ibanProof !== "first") return;
  const account = accounts.get(accountId);
  if (!item.ibanProof && isKnownOtherwise(account, item, sender)) return;
  const released = itemShelf.changed.flatMap((one) => (one.iban ? [] : one._id));
  const next = await items(tx).findOne({
    accountId,
    iban,
    ibanProof: { $ne: "none" },
    _id: { $nin: released },
  });
  if (next) {
    itemShelf.put({ ...(itemShelf.find(next._id) ?? next), ibanProof: "first" });
    return;
  }
  accounts.put(
    changed(account, { ibans: account.ibans.filter((one) => one !== iban) }, now),
  );
}
