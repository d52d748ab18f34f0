/** Transactions that compete for the same documents. */

import type { Store } from "#backbone";
import { isDuplicateKey, isWriteConflict } from "#backbone/support";
import { Serial } from "#shared/flow/serial";
import { ContestedError } from "./errors.ts";
import type { MarketTx } from "./repository.ts";

/** After every failed attempt, another transaction has succeeded. */
const TRIES = 20;
const serial = new Serial();

/**
 * Tasks with the same key run one after the other within this process. Against other processes, unique indexes decide:
 * the loser reads again and gets the current state. @throws ContestedError after too many attempts
 */
export const inTurn = <R>(
  store: Store<"marketplace">,
  key: string,
  work: (tx: MarketTx) => Promise<R>,
): Promise<R> =>
  serial.run(key, async () => {
    for (let attempt = 1; attempt <= TRIES; attempt++) {
      try {
        return await store.inTransaction(work);
      } catch (error) {
        if (isWriteConflict(error)) throw new ContestedError();
        if (!isDuplicateKey(error)) throw error;
      }
    }
    throw new ContestedError();
  });
