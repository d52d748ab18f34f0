/** Loads documents into an `AccountBook`, the in-memory copy of some payer accounts, and saves its changes. */
import type { AnyBulkWriteOperation, Filter } from "mongodb";
import { newId } from "#backbone/basics";
import type { DeclaredCollection } from "#shared/mongo/collection";
import { invoices } from "../../documents/invoices/repository.ts";
import type { AccountBook, DocumentCache } from "./book.ts";
import type { ItemDoc } from "./item.ts";
import {
  type AccountsTx,
  accounts,
  allocations,
  items,
  OPEN_ITEM_FILTER,
  UNPAID_FILTER,
} from "./repository.ts";

/**
 * Loads the matching documents into the cache, and returns them. A document that is already cached is returned in its
 * cached version.
 */
export async function loadInto<D extends { _id: string }>(
  tx: AccountsTx,
  collection: DeclaredCollection<D>,
  cache: DocumentCache<D>,
  filter: Filter<D>,
): Promise<D[]> {
  const docs = (await collection(tx).find(filter).toArray()) as D[];
  cache.load(docs);
  return docs.map(({ _id }) => cache.get(_id));
}

async function loadMissing<D extends { _id: string }>(
  tx: AccountsTx,
  collection: DeclaredCollection<D>,
  cache: DocumentCache<D>,
  ids: readonly string[],
): Promise<void> {
  const missingIds = [...new Set(ids)].filter((id) => !cache.find(id));
  if (missingIds.length > 0)
    await loadInto(tx, collection, cache, { _id: { $in: missingIds } } as Filter<D>);
}

export const loadAccounts = (
  tx: AccountsTx,
  accountBook: AccountBook,
  ids: readonly string[],
) => loadMissing(tx, accounts, accountBook.accounts, ids);

export const loadItems = (
  tx: AccountsTx,
  accountBook: AccountBook,
  filter: Filter<ItemDoc>,
) => loadInto(tx, items, accountBook.items, filter);

export async function loadDebts(
  tx: AccountsTx,
  accountBook: AccountBook,
  accountIds: readonly string[],
) {
  if (accountIds.length === 0) return;
  const accountId = { $in: [...accountIds] };
  await loadInto(tx, invoices, accountBook.invoices, { accountId, ...UNPAID_FILTER });
  await loadItems(tx, accountBook, { accountId, side: "debt", ...OPEN_ITEM_FILTER });
}

export async function loadCredits(
  tx: AccountsTx,
  accountBook: AccountBook,
  accountIds: readonly string[],
) {
  if (accountIds.length === 0) return;
  const accountId = { $in: [...accountIds] };
  await loadItems(tx, accountBook, { accountId, side: "credit", ...OPEN_ITEM_FILTER });
}

/**
 * Loads the allocations from or to the given items and invoices, together with the credit item and the debt of each
 * allocation.
 */
export async function loadAllocations(
  tx: AccountsTx,
  accountBook: AccountBook,
  ids: readonly string[],
) {
  if (ids.length === 0) return;
  const $in = [...ids];
  const loadedAllocations = await loadInto(tx, allocations, accountBook.allocations, {
    $or: [{ itemId: { $in } }, { "target.id": { $in } }],
  });
  const listTargetIds = (type: string): string[] =>
    loadedAllocations.flatMap(({ target }) => (target.type === type ? target.id : []));
  const creditItemIds = loadedAllocations.map(({ itemId }) => itemId);
  await loadMissing(tx, items, accountBook.items, [
    ...creditItemIds,
    ...listTargetIds("item"),
  ]);
  await loadMissing(tx, invoices, accountBook.invoices, listTargetIds("invoice"));
}

export const toReplaceOperation = <D extends { _id: string }>({
  _id,
  ...replacement
}: D) =>
  ({
    replaceOne: { filter: { _id }, replacement, upsert: true },
  }) as unknown as AnyBulkWriteOperation<D>;

async function write<D extends { _id: string }>(
  tx: AccountsTx,
  collection: DeclaredCollection<D>,
  operations: AnyBulkWriteOperation<D>[],
): Promise<void> {
  if (operations.length > 0) await collection(tx).bulkWrite(operations);
}

/**
 * Saves the changed accounts, items and allocations from the in-memory `accountBook`, but not its invoices. Every
 * account whose money has changed also gets a new unique value in its field `turn`, so that concurrent transactions on
 * that account conflict.
 */
export async function saveAccountBook(
  tx: AccountsTx,
  accountBook: AccountBook,
): Promise<void> {
  // Takes a lock when an account is opened for a payer without a user account, so that two transactions can't both open
  // one. A unique index can't prevent this, because such a payer is matched by contact entry, name or address.
  const openedAccount = accountBook.accounts.changed.find(
    ({ _id, ledgers, createdAt }) =>
      createdAt === accountBook.now && ledgers.includes(_id),
  );
  if (openedAccount) await tx.lock?.(`payer accounts of ${openedAccount.buildingId}`);
  const conflictToken = newId();
  const changedAccountIds = [
    ...accountBook.items.changed,
    ...accountBook.invoices.changed,
  ].flatMap(({ accountId }) => accountId ?? []);
  await write(tx, accounts, [
    ...accountBook.accounts.changed.map(toReplaceOperation),
    ...(changedAccountIds.length > 0
      ? [
          {
            updateMany: {
              filter: { _id: { $in: changedAccountIds } },
              update: { $set: { turn: conflictToken } },
            },
          },
        ]
      : []),
  ]);
  await write(tx, items, accountBook.items.changed.map(toReplaceOperation));
  await write(
    tx,
    allocations,
    accountBook.allocations.changed.map((allocation) =>
      allocation.amount > 0
        ? toReplaceOperation(allocation)
        : { deleteOne: { filter: { _id: allocation._id } } },
    ),
  );
}
