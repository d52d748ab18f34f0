/**
 * Commits the work of several callers in as few transactions as possible. If a shared transaction fails, it is split,
 * so that no caller fails because of another caller's work.
 */
import { setImmediate as nextTurn } from "node:timers/promises";
import type { MongoClient } from "mongodb";
import { abortOrphanedTransactions } from "../../base/mongo/orphans.ts";
import { affectsAllOperations, isWriteConflict } from "../../base/util/errors/failure.ts";
import { runDetached } from "../../base/util/process/async-context.ts";
import type { BackgroundSlots } from "../../base/util/process/background-slots.ts";
import type { CallDeadline } from "../call-deadline.ts";

/** How long an item waits for others with which it has nothing in common, before it starts without them. */
const OVERTAKE_AFTER_MS = 200;
const NEVER = Number.POSITIVE_INFINITY;

export interface QueueItem {
  /** If the item is too late for its caller, it is rejected instead of committed. */
  readonly deadline?: CallDeadline | undefined;
}

export interface CommitQueueOptions<T, R> {
  readonly client: MongoClient;
  /**
   * Commits the items in one transaction, which is retried after write conflicts for `conflictRetryMs` milliseconds.
   * @returns the results of the committed items. It may commit only the first few items, but at least one. The others
   * wait for the next transaction
   */
  commit(items: readonly T[], conflictRetryMs: number): Promise<readonly R[]>;
  /** Returns how long the oldest item must have waited before the next transaction starts. */
  waitMs(waitingItems: readonly T[], runningGroups: readonly (readonly T[])[]): number;
  /** Returns whether the items first wait for the end of the event loop's turn, in which more may arrive. */
  waitsForTurn?(waitingItems: readonly T[]): boolean;
  /** Returns the waiting items that can't conflict with a running transaction. */
  listIndependent?<M extends T>(
    waitingItems: readonly M[],
    runningGroups: readonly (readonly T[])[],
  ): M[];
  /** The maximum number of items in one transaction. */
  readonly maxItems: number;
  /**
   * How long a transaction with several items is retried after write conflicts. After that time, its items are split
   * into two halves.
   */
  readonly splitAfterMs: number;
  /**
   * How long write conflicts are retried in total. An item that still conflicts in a transaction of its own then fails.
   */
  readonly deadlineMs: number;
  /**
   * If this is set, each transaction first waits for a free slot of the node's limit on background transactions. Set it
   * for work that no request waits for.
   */
  readonly slots?: BackgroundSlots | undefined;
  onEmpty?(): void;
}

interface Caller<R> extends QueueItem {
  readonly enqueuedAt: number;
  resolve(result: R): void;
  reject(error: unknown): void;
}
type Groups<M> = readonly (readonly M[])[];

export class CommitQueue<T extends QueueItem, R> {
  readonly #options: CommitQueueOptions<T, R>;
  #waitingItems: (T & Caller<R>)[] = [];
  #runningGroups: readonly T[][] = [];
  #timer: NodeJS.Timeout | undefined;
  #turnEnd: Promise<void> | undefined;

  constructor(options: CommitQueueOptions<T, R>) {
    this.#options = options;
  }

  /**
   * Queues an item, and resolves with its result after the commit.
   * @throws the error that the item would have caused in a transaction of its own
   */
  add(item: T): Promise<R> {
    const { promise, resolve, reject } = Promise.withResolvers<R>();
    const waitingItem = { ...item, enqueuedAt: performance.now(), resolve, reject };
    this.#waitingItems.push(waitingItem);
    if (this.#options.waitsForTurn?.(this.#waitingItems)) this.#startAfterTurn();
    else this.#startIfDue();
    if (!item.deadline || this.#waitingItems.at(-1) !== waitingItem) return promise;
    // The timer tells the caller while it is still waiting, even if the running transaction hangs. It has a small
    // margin, because Node's timers may fire a millisecond early.
    const delayMs = Math.max(0, Math.ceil(item.deadline.at - performance.now())) + 2;
    const timer = setTimeout(() => {
      const index = this.#waitingItems.indexOf(waitingItem);
      if (index >= 0 && rejectIfLate(waitingItem)) this.#waitingItems.splice(index, 1);
    }, delayMs);
    return promise.finally(() => clearTimeout(timer));
  }

  #startAfterTurn(): void {
    this.#turnEnd ??= nextTurn().then(() => {
      this.#turnEnd = undefined;
      this.#startIfDue();
    });
  }

  #startIfDue(): void {
    const [oldestItem] = this.#waitingItems;
    clearTimeout(this.#timer);
    if (!oldestItem)
      return this.#runningGroups.length === 0 ? this.#options.onEmpty?.() : undefined;
    const waitMs = this.#options.waitMs(this.#waitingItems, this.#runningGroups);
    const now = performance.now();
    const dueAt = oldestItem.enqueuedAt + waitMs;
    const { at: overtakeAt, items } = this.#planOvertaking(oldestItem, waitMs, now);
    if (items && overtakeAt <= now) {
      this.#waitingItems = [...new Set(this.#waitingItems).difference(new Set(items))];
      void runDetached(() => this.#start(items));
      this.#startIfDue();
    } else if (dueAt <= now) void runDetached(() => this.#start());
    else if (Number.isFinite(dueAt))
      this.#timer = setTimeout(
        () => this.#startIfDue(),
        Math.min(dueAt, overtakeAt) - now,
      );
  }

  /**
   * Returns the items that need not share the oldest item's long wait, and when they start. They are not listed before
   * that can be due, because the search would slow down every call.
   */
  #planOvertaking(
    oldestItem: Caller<R>,
    waitMs: number,
    now: number,
  ): { at: number; items?: (T & Caller<R>)[] } {
    const { listIndependent } = this.#options;
    if (!listIndependent || waitMs <= OVERTAKE_AFTER_MS) return { at: NEVER };
    const earliestAt = oldestItem.enqueuedAt + OVERTAKE_AFTER_MS;
    if (earliestAt > now) return { at: earliestAt };
    const items = listIndependent(this.#waitingItems, this.#runningGroups);
    return { at: (items[0]?.enqueuedAt ?? NEVER) + OVERTAKE_AFTER_MS, items };
  }

  /** @param chosenItems by default, the oldest items that fit into one transaction */
  async #start(chosenItems?: readonly (T & Caller<R>)[]): Promise<void> {
    const { slots, maxItems } = this.#options;
    const items: (T & Caller<R>)[] = [];
    this.#runningGroups = [...this.#runningGroups, items];
    const releaseSlot = slots && (await slots.take());
    items.push(...(chosenItems ?? this.#waitingItems.splice(0, maxItems)));
    this.#waitingItems.unshift(...(await commitTogether(items, this.#options)));
    releaseSlot?.();
    // The freed callers often come back in this turn, and can then join the items that are waiting.
    await nextTurn();
    this.#runningGroups = this.#runningGroups.filter((group) => group !== items);
    this.#startIfDue();
  }
}

function rejectIfLate({ deadline, reject }: Caller<never>): boolean {
  const error = deadline?.check();
  if (error) reject(error);
  return error !== undefined;
}

/**
 * Commits the items in one transaction, and resolves or rejects each item's promise. It never rejects itself.
 * After a failure, the items are split into halves. These are tried one after the other, because in parallel they would
 * conflict over shared documents. A single item that conflicts with an outside transaction is moved to the end.
 * @returns the items that `commit` has left for the next transaction
 */
async function commitTogether<T, R, M extends T & Caller<R>>(
  items: readonly M[],
  { client, commit, splitAfterMs, deadlineMs }: CommitQueueOptions<T, R>,
): Promise<M[]> {
  const deadline = performance.now() + deadlineMs;
  const leftovers: M[] = [];
  let groups: Groups<M> = [items];
  for (let [group, ...laterGroups] = groups; group; [group, ...laterGroups] = groups) {
    group = group.filter((item) => !rejectIfLate(item));
    groups = laterGroups;
    if (group.length === 0) continue;
    const remainingMs = Math.max(0, deadline - performance.now());
    const conflictRetryMs =
      group.length === 1 ? remainingMs : Math.min(splitAfterMs, remainingMs);
    try {
      const results = await commit(group, laterGroups.length === 0 ? conflictRetryMs : 0);
      for (const [index, result] of results.entries()) group[index]?.resolve(result);
      leftovers.push(...group.slice(results.length));
    } catch (error) {
      if (isWriteConflict(error)) await abortOrphanedTransactions(client);
      groups = planAfterFailure(error, group, laterGroups, remainingMs > 0);
    }
  }
  return leftovers;
}

function planAfterFailure<M extends Caller<never>>(
  error: unknown,
  group: readonly M[],
  laterGroups: Groups<M>,
  hasTimeLeft: boolean,
): Groups<M> {
  // The group is not split and retried after an outage or an unknown commit outcome. Such an error affects all its
  // items, and a commit that may have succeeded must not be repeated.
  if (group.length > 1 && !affectsAllOperations(error)) {
    const half = Math.ceil(group.length / 2);
    return [group.slice(0, half), group.slice(half), ...laterGroups];
  }
  if (isWriteConflict(error) && laterGroups.length > 0 && hasTimeLeft)
    return [[...laterGroups.flat(), ...group]];
  for (const { reject } of group) reject(error);
  return laterGroups;
}
