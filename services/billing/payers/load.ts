/** Fills a book from the database, and writes back what has changed. */
import type { AnyBulkWriteOperation, Filter } from "mongodb";
import { newId } from "#backbone/basics";
import type { DeclaredCollection } from "#shared/mongo/collection";
import { invoices } from "../invoices/repository.ts";
import type { Book, Shelf } from "./book.ts";
import type { ItemDoc } from "./item.ts";
import {
  accounts,
  allocations,
  IS_OPEN,
  items,
  OWED,
  type Writer,
} from "./repository.ts";

/** @returns the matching documents as the book has them */
export async function loadInto<D extends { _id: string }>(
  tx: Writer,
  collection: DeclaredCollection<D>,
  shelf: Shelf<D>,
  filter: Filter<D>,
): Promise<D[]> {
  const found = (await collection(tx).find(filter).toArray()) as D[];
  shelf.load(found);
  return found.map(({ _id }) => shelf.get(_id));
}

async function loadMissing<D extends { _id: string }>(
  tx: Writer,
  collection: DeclaredCollection<D>,
  shelf: Shelf<D>,
  ids: readonly string[],
): Promise<void> {
  const missing = [...new Set(ids)].filter((id) => !shelf.find(id));
  if (missing.length > 0)
    await loadInto(tx, collection, shelf, { _id: { $in: missing } } as Filter<D>);
}

export const loadAccounts = (tx: Writer, book: Book, ids: readonly string[]) =>
  loadMissing(tx, accounts, book.accounts, ids);

export const loadItems = (tx: Writer, book: Book, filter: Filter<ItemDoc>) =>
  loadInto(tx, items, book.items, filter);

export async function loadDebts(tx: Writer, book: Book, accountIds: readonly string[]) {
  if (accountIds.length === 0) return;
  const accountId = { $in: [...accountIds] };
  await loadInto(tx, invoices, book.invoices, { accountId, ...OWED });
  await loadItems(tx, book, { accountId, side: "debt", ...IS_OPEN });
}

export async function loadCredits(tx: Writer, book: Book, accountIds: readonly string[]) {
  if (accountIds.length === 0) return;
  const accountId = { $in: [...accountIds] };
  await loadItems(tx, book, { accountId, side: "credit", ...IS_OPEN });
}

/** Loads the allocations from or to these items and invoices, with both of their sides. */
export async function loadAllocations(tx: Writer, book: Book, ids: readonly string[]) {
  if (ids.length === 0) return;
  const $in = [...ids];
  const found = await loadInto(tx, allocations, book.allocations, {
    $or: [{ itemId: { $in } }, { "target.id": { $in } }],
  });
  const targets = (type: string): string[] =>
    found.flatMap(({ target }) => (target.type === type ? target.id : []));
  const payers = found.map(({ itemId }) => itemId);
  await loadMissing(tx, items, book.items, [...payers, ...targets("item")]);
  await loadMissing(tx, invoices, book.invoices, targets("invoice"));
}

export const replacing = <D extends { _id: string }>({ _id, ...replacement }: D) =>
  ({
    replaceOne: { filter: { _id }, replacement, upsert: true },
  }) as unknown as AnyBulkWriteOperation<D>;

async function write<D extends { _id: string }>(
  tx: Writer,
  collection: DeclaredCollection<D>,
  operations: AnyBulkWriteOperation<D>[],
): Promise<void> {
  if (operations.length > 0) await collection(tx).bulkWrite(operations);
}

/** Saves all but the invoices, and takes the turn of every account whose money has changed. */
export async function saveBook(tx: Writer, book: Book): Promise<void> {
  // No index can keep a payer without a login to one account, because a record, a name or an address may find it.
  const opened = book.accounts.changed.find(
    ({ _id, ledgers, createdAt }) => createdAt === book.now && ledgers.includes(_id),
  );
  if (opened) await tx.lock?.(`payer accounts of ${opened.buildingId}`);
  const turn = newId();
  const touched = [...book.items.changed, ...book.invoices.changed].flatMap(
    ({ accountId }) => accountId ?? [],
  );
  await write(tx, accounts, [
    ...book.accounts.changed.map(replacing),
    ...(touched.length > 0
      ? [
          {
            updateMany: { filter: { _id: { $in: touched } }, update: { $set: { turn } } },
          },
        ]
      : []),
  ]);
  await write(tx, items, book.items.changed.map(replacing));
  await write(
    tx,
    allocations,
    book.allocations.changed.map((one) =>
      one.amount > 0 ? replacing(one) : { deleteOne: { filter: { _id: one._id } } },
    ),
  );
}
