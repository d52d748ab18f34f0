/**
 * Group commit for transactions that would otherwise wait for each other, because they write to the same document.
 * While one is committing, others collect and then share a transaction. Nobody fails because of another
 * (`shared-commit.ts`). If everything is slow, a group closes early to meet its deadline. Other processes
 * still compete for the document, but with fewer and longer transactions.
 */

import { type Preload, Preloaded } from "../mongo/preloaded.ts";
import { withTransaction } from "../mongo/transaction.ts";
import type { BackgroundSlots } from "../util/process/background-slots.ts";
import { crashPoint } from "../util/process/crash-point.ts";
import { commitTogether } from "./shared-commit.ts";
import type { Member } from "./store.ts";
import {
  findTxAttempt,
  openTx,
  type TransactionOptions,
  type Tx,
} from "./transaction.ts";

/** Maximum number of tasks in one transaction. Each has a few writes, so this is well below MongoDB's limits. */
const GROUP = 25;
/** The same for items that are written together, which take no round trips of their own. */
const ITEMS = 200;
/** No further tasks join the transaction after this, in milliseconds. */
const CLOSES_AFTER_MS = 1_000;
/**
 * Deadline of a group, longer than usual because other processes also hold the document for a whole group. Just below
 * the time limit of requests (10 s).
 */
const DEADLINE_MS = 9_000;
/** See `SharedCommit`. */
const TOGETHER_MS = 3_000;

/** @returns the results of the first tasks, at least one; the others must wait for the next transaction */
type RunAll = (members: readonly Member<never, unknown>[]) => Promise<readonly unknown[]>;

interface QueuedWork {
  options: TransactionOptions;
  item: unknown;
  preload?: Preload | undefined;
  /** Must be the same function for all tasks with the same key. */
  runAll: RunAll;
  /** Maximum number of such tasks in one transaction. */
  most: number;
  resolve: (value: unknown) => void;
  reject: (error: unknown) => void;
}

export class GroupCommit {
  readonly #slots: BackgroundSlots;
  readonly #waiting = new Map<string, QueuedWork[]>();

  constructor(slots: BackgroundSlots) {
    this.#slots = slots;
  }

  /**
   * Like `inTransaction`: `work` may run several times. Tasks with the same key run one after the other. With
   * `lingerMs`, the first waits that long for others, and then for one of the node's slots.
   */
  run<O extends string, R>(
    key: string,
    options: TransactionOptions,
    work: (tx: Tx<O>) => Promise<R>,
    lingerMs = 0,
    preload?: Preload,
  ): Promise<R> {
    return this.#join<R>(
      key,
      { options, item: work, preload, runAll: oneByOne, most: GROUP },
      lingerMs,
    );
  }

  /** The same for items that `all` writes together. */
  async runAll<O extends string, I>(
    key: string,
    options: TransactionOptions,
    item: I,
    all: (members: readonly Member<O, I>[]) => Promise<void>,
    lingerMs: number,
  ): Promise<void> {
    const runAll = async (
      members: readonly Member<O, I>[],
    ): Promise<readonly undefined[]> => {
      await all(members);
      return members.map(() => undefined);
    };
    return this.#join<void>(
      key,
      { options, item, runAll: runAll as unknown as RunAll, most: ITEMS },
      lingerMs,
    );
  }

  #join<R>(
    key: string,
    work: Omit<QueuedWork, "resolve" | "reject">,
    lingerMs: number,
  ): Promise<R> {
    return new Promise<R>((resolve, reject) => {
      const member = { ...work, resolve, reject } as QueuedWork;
      const waiting = this.#waiting.get(key);
      if (waiting) return void waiting.push(member);
      const queue = [member];
      this.#waiting.set(key, queue);
      if (lingerMs > 0) setTimeout(() => void this.#drain(key, queue, true), lingerMs);
      else void this.#drain(key, queue, false);
    });
  }

  async #drain(key: string, queue: QueuedWork[], needsSlot: boolean): Promise<void> {
    while (queue[0]) {
      const free = needsSlot ? await this.#slots.take() : undefined;
      const most = queue[0].options.isPlain ? 1 : queue[0].most;
      queue.unshift(...(await commitGroup(queue.splice(0, most))));
      free?.();
    }
    this.#waiting.delete(key);
  }
}

/** Never rejects. @returns the tasks for which there was no time */
async function commitGroup(members: readonly QueuedWork[]): Promise<QueuedWork[]> {
  const left: QueuedWork[] = [];
  await commitTogether(members, {
    client: (members[0] as QueuedWork).options.client,
    togetherMs: TOGETHER_MS,
    deadlineMs: DEADLINE_MS,
    commit: async (some, conflictMs) =>
      void left.push(...(await together(some, conflictMs))),
  });
  return left;
}

const oneByOne: RunAll = async (members) => {
  const since = performance.now();
  const results: unknown[] = [];
  for (const { tx, item } of members) {
    results.push(await (item as (tx: Tx<never>) => Promise<unknown>)(tx));
    await findTxAttempt(tx)?.endMember();
    if (performance.now() - since > CLOSES_AFTER_MS) break;
  }
  return results;
};

/** @returns the tasks for which there was no time */
async function together(
  members: readonly QueuedWork[],
  conflictMs: number,
): Promise<QueuedWork[]> {
  const [first] = members as [QueuedWork];
  const done = await withTransaction(
    first.options.client,
    async (session, attempt) => {
      const isShared = members.length > 1;
      const preloads = members.flatMap(({ preload }) => (preload ? [preload] : []));
      if (preloads.length > 1) {
        attempt.preloaded = new Preloaded();
        await attempt.preloaded.load(first.options.db, session, preloads);
      }
      const open = members.map(({ options, item }) => ({
        ...openTx<never>(options, session, attempt, isShared),
        item,
      }));
      const values = await first.runAll(open);
      return open
        .slice(0, values.length)
        .map(({ committed }, index) => ({ committed, value: values[index] }));
    },
    {
      deadlineMs: DEADLINE_MS,
      conflictMs,
      isPlain: first.options.isPlain,
      beforeCommit: "service.in-transaction",
    },
  );
  crashPoint("service.after-commit");
  done.forEach(({ value, committed }, index) => {
    committed();
    members[index]?.resolve(value);
  });
  return members.slice(done.length);
}
