/** Runs transactions that compete for the same documents, such as two customers who accept offers for the same hours. */

import type { Store } from "#backbone";
import { isDuplicateKey, isWriteConflict } from "#backbone/support";
import { KeyedQueue } from "#shared/flow/keyed-queue";
import { ContestedError } from "./errors.ts";
import type { MarketTx } from "./repository.ts";

/**
 * How often a transaction is attempted if it keeps failing with a duplicate key. Each such failure means that a
 * competing transaction has committed, so the system as a whole makes progress.
 */
const MAX_ATTEMPTS = 20;
const queue = new KeyedQueue();

/**
 * Runs `work` in a transaction, after all earlier calls with the same key in this process have finished. A race with
 * another process can end in a duplicate key error. The transaction is then repeated, and reads what the other process
 * has written.
 * @throws ContestedError after too many attempts, or if a write conflict persists
 */
export const inSerialTransaction = <R>(
  store: Store<"marketplace">,
  key: string,
  work: (tx: MarketTx) => Promise<R>,
): Promise<R> =>
  queue.run(key, async () => {
    for (let attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
      try {
        return await store.inTransaction(work);
      } catch (error) {
        if (isWriteConflict(error)) throw new ContestedError();
        if (!isDuplicateKey(error)) throw error;
      }
    }
    throw new ContestedError();
  });
