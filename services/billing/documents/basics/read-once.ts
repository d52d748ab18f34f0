/**
 * Remembers reads that many steps of one transaction need, such as a building's settings. Each run of a transaction's
 * function gets a new `tx`, so a result never outlives the snapshot from which it was read.
 */
import type { Tx } from "#backbone";

type Reader = Pick<Tx<"billing">, "collection">;

const resultsByTx = new WeakMap<Reader, Map<string, Promise<unknown>>>();

/** Calls `read` only for the transaction's first use of `key`. Callers share the result, so they must not change it. */
export const readOnce = <T>(
  tx: Reader,
  key: string,
  read: () => Promise<T>,
): Promise<T> =>
  resultsByTx
    .getOrInsertComputed(tx, () => new Map())
    .getOrInsertComputed(key, read) as Promise<T>;

/** Call it when the transaction changes a document that `readOnce` may have read. */
export const forgetReads = (tx: Reader): void => void resultsByTx.delete(tx);
