/** The documents of a world at one moment, and writing copies of them. */
import { type Collection, type Document, MongoBulkWriteError } from "mongodb";
import type { World } from "../cluster.ts";
import { databasesOf } from "../databases.ts";
import { copyOf, idsIn, type Move } from "./copy.ts";

/** Copies of these would be carried out as work, or are only ever read by their key. */
export const MACHINERY =
  /^(outbox|inbox|jobs|attempts|idempotency|leases|migrations|rate_limits|system\.)|\.chunks$/;
const DUPLICATE_KEY = 11_000;

interface Shelf {
  readonly collection: Collection;
  readonly documents: readonly Document[];
  readonly unique: readonly (readonly string[])[];
  readonly expiring: readonly { field: string; afterMs: number }[];
}
export type Stock = readonly Shelf[];

export async function collectionsOf({ client, env }: World): Promise<Collection[]> {
  const databases = await databasesOf(client, env.DB_PREFIX);
  const all = await Promise.all(
    databases.map((db) => db.collections({ nameOnly: true })),
  );
  return all.flat().filter(({ collectionName }) => !MACHINERY.test(collectionName));
}

export async function takeStock(world: World): Promise<Stock> {
  const shelves: Shelf[] = [];
  for (const collection of await collectionsOf(world)) {
    const documents = await collection.find({}, { promoteLongs: false }).toArray();
    if (documents.length === 0) continue;
    const indexes = await collection.indexes();
    const unique = indexes.filter((one) => one.unique).map(({ key }) => Object.keys(key));
    const expiring = indexes.flatMap(({ key, expireAfterSeconds: seconds }) =>
      seconds === undefined
        ? []
        : [{ field: Object.keys(key)[0] ?? "", afterMs: Number(seconds) * 1_000 }],
    );
    shelves.push({ collection, documents, unique, expiring });
  }
  return shelves;
}

export const idsOf = (stock: Stock): Set<string> =>
  new Set(stock.flatMap(({ documents }) => idsIn(documents)));

export const sizeOf = (stock: Stock): number =>
  stock.reduce((sum, { documents }) => sum + documents.length, 0);

export function addedSince(before: Stock, after: Stock): Stock {
  const keyOf = ({ namespace }: Collection, { _id }: Document) =>
    `${namespace} ${JSON.stringify(_id)}`;
  const old = new Set(
    before.flatMap(({ collection, documents }) =>
      documents.map((one) => keyOf(collection, one)),
    ),
  );
  return after.map((shelf) => ({
    ...shelf,
    documents: shelf.documents.filter((one) => !old.has(keyOf(shelf.collection, one))),
  }));
}

/** Leaves out what the copies share with their originals, such as counters, and what has expired by `now`. */
export function copiesOf(stock: Stock, moves: readonly Move[], now: Date): Stock {
  return stock.map((shelf) => {
    const isExpired = (copy: Document): boolean =>
      shelf.expiring.some(
        ({ field, afterMs }) =>
          copy[field] instanceof Date && copy[field].getTime() + afterMs < now.getTime(),
      );
    const documents = moves.flatMap((move) =>
      shelf.documents.flatMap((original) => {
        const copy = copyOf(original, move, shelf.unique);
        const isShared = JSON.stringify(copy._id) === JSON.stringify(original._id);
        return isShared || (move.monthsBack > 0 && isExpired(copy)) ? [] : [copy];
      }),
    );
    return { ...shelf, documents };
  });
}

/** A document whose key is taken stays out: the totals of a day are one document, however many months touch that day. */
export async function store(stock: Stock): Promise<void> {
  const filled = stock.filter(({ documents }) => documents.length > 0);
  await Promise.all(
    filled.map(({ collection, documents }) =>
      collection.insertMany(documents, { ordered: false }).catch((error: unknown) => {
        const refusals =
          error instanceof MongoBulkWriteError ? [error.writeErrors].flat() : [];
        if (refusals.length === 0 || refusals.some(({ code }) => code !== DUPLICATE_KEY))
          throw error;
      }),
    ),
  );
}
