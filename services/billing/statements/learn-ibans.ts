/** An account learns an IBAN from a sure match, and forgets it with the last of them. One that a manager has typed stays. */
import { changed } from "../payers/account.ts";
import type { Book } from "../payers/book.ts";
import type { ItemDoc } from "../payers/item.ts";
import { ITEMS, type Writer } from "../payers/repository.ts";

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

/** @param item as it was before its match was undone; in the book it has no IBAN any more */
export async function forgetIban(
  tx: Writer,
  { items, accounts, now }: Book,
  item: ItemDoc,
): Promise<void> {
  const { accountId, iban, ibanProof = "first" } = item;
  if (!iban || ibanProof !== "first") return;
  const released = items.changed.flatMap((one) => (one.iban ? [] : one._id));
  const next = await tx
    .collection<ItemDoc>(ITEMS)
    .findOne({ accountId, iban, ibanProof: { $ne: "none" }, _id: { $nin: released } });
  if (next) {
    items.put({ ...(items.find(next._id) ?? next), ibanProof: "first" });
    return;
  }
  const account = accounts.get(accountId);
  accounts.put(
    changed(account, { ibans: account.ibans.filter((one) => one !== iban) }, now),
  );
}
