/** A service's own database, through which actions, handlers and jobs read, and begin their transactions. */

import type { Context } from "moleculer";
import type { Db } from "mongodb";
import type { Preload } from "../mongo/batching/preloaded.ts";
import { getScope, inScope } from "../mongo/scope.ts";
import { rethrowFromApplication } from "../util/errors/origin.ts";
import { SetupError } from "../util/errors/setup-error.ts";
import type { GroupCommit, Member } from "./batching/group-commit.ts";
import { findOuterTx, inTransaction, joinOrBegin } from "./join-or-begin.ts";
import type { TransactionOptions, Tx } from "./tx.ts";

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
  /** false: the function runs at most once, and a conflict is thrown. It can't be nested, or combined with `group`. */
  retry?: boolean;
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

/** Turns off everything that can run a function again. Without a second run, the call's input needs no watching either. */
const ONCE = { runsOnce: true, isPlain: true, isStrict: false, inputRestorer: undefined };

/** @param getOptions is called for each transaction, because the options contain the present time */
export function openStore<O extends string>(
  db: Db,
  getOptions: () => TransactionOptions,
  groups: GroupCommit,
  ctx?: Context | null,
): BackgroundStore<O> {
  const transact = <R>(
    work: (tx: Tx<O>) => Promise<R>,
    { group, lingerMs, preload, retry }: GroupOptions = {},
  ): Promise<R> => {
    if (retry === false && (group !== undefined || findOuterTx(db, ctx)))
      return Promise.reject(
        new SetupError(
          `A transaction with retry: false can't ${group === undefined ? "be nested in another transaction or a handler" : "have a group"}, which may run its function again`,
          "begin it outside of other transactions, such as in an action or a job, and without a group",
        ),
      );
    const options = retry === false ? { ...getOptions(), ...ONCE } : getOptions();
    return joinOrBegin(options, ctx, work as (tx: Tx) => Promise<R>, (run) =>
      group === undefined
        ? inTransaction(options, run)
        : groups.run(`${options.service}/${group}`, options, run, lingerMs, preload),
    );
  };
  return {
    db,
    inTransaction: transact,
    inSharedTransaction(item, all, { group, lingerMs }) {
      if (findOuterTx(db, ctx)) return transact((tx) => all([{ tx, item }]));
      const options = getOptions();
      const run = (members: readonly Member<O, typeof item>[]): Promise<void> =>
        inScope({ ...getScope(), tx: members[0]?.tx }, () => all(members)).catch(
          rethrowFromApplication,
        );
      return groups.add(
        `${options.service}/${group}`,
        { options, item, all: run },
        lingerMs,
      );
    },
  };
}
