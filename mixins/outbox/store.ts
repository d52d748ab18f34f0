/** A service's own database: free access for reads, transactions for writes and their events. */
import type { Db } from "mongodb";
import type { Preload } from "../mongo/preloaded.ts";
import type { Tx } from "./begin-or-join.ts";

export interface GroupOptions {
  /** Tasks with the same group run one after the other within a process, and share a commit if several are waiting. */
  group?: string;
  /**
   * For work that nobody waits for: how long the first of a group waits for others, in milliseconds. It then waits for
   * one of the node's slots.
   */
  lingerMs?: number;
  /** The documents that the task will read by `_id`. A group reads those of all its tasks at once. */
  preload?: Preload;
}

export interface Store<O extends string> {
  readonly db: Db;
  /**
   * May run `work` several times, so it must have no effects outside MongoDB. Use groups for small transactions that
   * write to the same document.
   */
  inTransaction<R>(work: (tx: Tx<O>) => Promise<R>, options?: GroupOptions): Promise<R>;
}

/** For background work. */
export interface BackgroundStore<O extends string> extends Store<O> {
  /**
   * Like `inTransaction`, for items that are written together: `all` gets all items of the group that share a
   * transaction.
   */
  inSharedTransaction<I>(
    item: I,
    all: (members: readonly Member<O, I>[]) => Promise<void>,
    options: Required<Pick<GroupOptions, "group" | "lingerMs">>,
  ): Promise<void>;
}

/** An item in a shared transaction. Its events must be published through its own `tx`. */
export interface Member<O extends string, I> {
  readonly tx: Tx<O>;
  readonly item: I;
}
