/** The store of a service, through which actions, handlers and jobs of library and product begin their transactions. */
import type { Context } from "moleculer";
import type { Db } from "mongodb";
import { getScope, inScope } from "../mongo/scope.ts";
import { rethrowFromProgram } from "../util/errors/origin.ts";
import { inTransaction, type TransactionOptions, type Tx } from "./begin-or-join.ts";
import type { GroupCommit } from "./group-commit.ts";
import { findOuterTx, joinOrBegin } from "./join.ts";
import type { BackgroundStore, GroupOptions, Member } from "./store.ts";

/** @param getOptions with the present time */
export function openStore<O extends string>(
  db: Db,
  getOptions: () => TransactionOptions,
  groups: GroupCommit,
  ctx?: Context | null,
): BackgroundStore<O> {
  const transact = <R>(
    work: (tx: Tx<O>) => Promise<R>,
    { group, lingerMs, preload }: GroupOptions = {},
  ): Promise<R> => {
    const options = getOptions();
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
          rethrowFromProgram,
        );
      return groups.add(
        `${options.service}/${group}`,
        { options, item, all: run },
        lingerMs,
      );
    },
  };
}
