/**
 * Group commit for transactions that would otherwise wait for each other, because they write to the same document. While one
 * is committing, others collect and then share a transaction. If everything is slow, a group closes early to meet its
 * deadline. Other processes still compete for the document, but with fewer and longer transactions.
 */

import { type Preload, Preloaded } from "../../mongo/batching/preloaded.ts";
import { Run } from "../../mongo/run.ts";
import { withTransaction } from "../../mongo/with-transaction.ts";
import { captureContext } from "../../util/process/async-context.ts";
import type { BackgroundSlots } from "../../util/process/background-slots.ts";
import { type Committed, finish } from "../join-or-begin.ts";
import { openTx, type TransactionOptions, type Tx } from "../tx.ts";
import { CommitQueue } from "./commit-queue.ts";

/** Maximum number of tasks in one transaction. Each has a few writes, so this is well below MongoDB's limits. */
const GROUP = 25;
/** Maximum number of items of `inSharedTransaction`. It is higher, because an item takes no round trip of its own. */
const ITEMS = 200;
/** No further tasks join the transaction after this, in milliseconds. */
const CLOSES_AFTER_MS = 1_000;
/** Longer than usual, because other processes also hold the document for a whole group. Just below a request's 10 s. */
const DEADLINE_MS = 9_000;

/** An item in a shared transaction. Its events must be published through its own `tx`. */
export interface Member<O extends string, I> {
  readonly tx: Tx<O>;
  readonly item: I;
}

/** A task has either its own function `work`, or an `item` that `all` gets with the others. One key never mixes the two. */
interface Task {
  readonly options: TransactionOptions;
  readonly work?: (tx: Tx<never>) => Promise<unknown>;
  readonly preload?: Preload | undefined;
  readonly item?: unknown;
  readonly all?: (members: readonly Member<never, never>[]) => Promise<void>;
}

export class GroupCommit {
  readonly #slots: BackgroundSlots;
  readonly #queues = new Map<string, CommitQueue<Task, Committed>>();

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
    const inContext = captureContext();
    const own = (tx: Tx<never>): Promise<R> => inContext(() => work(tx as Tx<O>));
    return this.add(key, { options, work: own, preload }, lingerMs);
  }

  add<R>(key: string, task: Task, lingerMs: number): Promise<R> {
    const { client, isPlain } = task.options;
    const queue =
      this.#queues.get(key) ??
      new CommitQueue<Task, Committed>({
        client,
        commit,
        waitMs: (_, running) =>
          running.length > 0 ? Number.POSITIVE_INFINITY : lingerMs,
        most: isPlain ? 1 : task.all ? ITEMS : GROUP,
        togetherMs: 3_000,
        deadlineMs: DEADLINE_MS,
        slots: lingerMs > 0 ? this.#slots : undefined,
        onEmpty: () => this.#queues.delete(key),
      });
    this.#queues.set(key, queue);
    return finish(queue.add(task));
  }
}

function commit(tasks: readonly Task[], conflictMs: number): Promise<Committed[]> {
  const [{ options, all }] = tasks as [Task];
  const { client, isPlain, isStrict } = options;
  return withTransaction(
    client,
    async (_, run) => {
      run.attempt.isShared = tasks.length > 1;
      if (!all) return runInTurn(tasks, run);
      const members = tasks.map(({ options, item }) => ({
        ...openTx<never>(options, run),
        item: item as never,
      }));
      await all(members);
      return members;
    },
    {
      deadlineMs: DEADLINE_MS,
      conflictMs,
      isPlain,
      isStrict,
      beforeCommit: "service.in-transaction",
    },
  );
}

async function runInTurn(tasks: readonly Task[], { attempt }: Run): Promise<Committed[]> {
  const preloads = tasks.flatMap(({ preload }) => (preload ? [preload] : []));
  if (preloads.length > 1) {
    attempt.preloaded = new Preloaded();
    await attempt.preloaded.load(
      (tasks[0] as Task).options.db,
      attempt.session,
      preloads,
    );
  }
  const since = performance.now();
  const done: Committed[] = [];
  for (const { options, work } of tasks) {
    const run = new Run(attempt);
    const { tx, committed } = openTx<never>(options, run);
    done.push({ committed, result: await run.end(await work?.(tx)) });
    if (performance.now() - since > CLOSES_AFTER_MS) break;
  }
  return done;
}
