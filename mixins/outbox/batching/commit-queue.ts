/** Commits the work of several callers in as few transactions as possible, so that none of them fails because of another. */
import type { MongoClient } from "mongodb";
import { endOrphans } from "../../mongo/orphans.ts";
import { affectsAllOperations, isWriteConflict } from "../../util/errors/failure.ts";
import { runDetached } from "../../util/process/async-context.ts";
import type { BackgroundSlots } from "../../util/process/background-slots.ts";

export interface SharingRules<T, R> {
  readonly client: MongoClient;
  /**
   * Commits the items in one transaction, which is repeated after write conflicts for `conflictMs` milliseconds.
   * @returns the results of the first items, at least one; the other items wait for the next transaction
   */
  commit(items: readonly T[], conflictMs: number): Promise<readonly R[]>;
  /** How long the oldest item must have waited before a transaction starts, in milliseconds. */
  waitMs(waiting: readonly T[], running: readonly (readonly T[])[]): number;
  /** Maximum number of items in a transaction. */
  readonly most: number;
  /** A group is repeated as a whole for this long after conflicts, such as with other nodes over a counter. Then it is split. */
  readonly togetherMs: number;
  /** After this time, an item that meets a conflict by itself has failed. */
  readonly deadlineMs: number;
  /** This is set for work that nobody waits for. Each transaction then waits for a free slot before it starts. */
  readonly slots?: BackgroundSlots | undefined;
  onEmpty?(): void;
}

interface Caller<R> {
  readonly since: number;
  resolve(result: R): void;
  reject(error: unknown): void;
}
type Parts<M> = readonly (readonly M[])[];

export class CommitQueue<T extends object, R> {
  readonly #rules: SharingRules<T, R>;
  readonly #waiting: (T & Caller<R>)[] = [];
  #running: readonly T[][] = [];
  #timer: NodeJS.Timeout | undefined;

  constructor(rules: SharingRules<T, R>) {
    this.#rules = rules;
  }

  /** @throws what the item would have caused in a transaction of its own */
  add(item: T): Promise<R> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ ...item, since: performance.now(), resolve, reject });
      this.#startIfDue();
    });
  }

  #startIfDue(): void {
    const [oldest] = this.#waiting;
    clearTimeout(this.#timer);
    if (!oldest) return this.#running.length === 0 ? this.#rules.onEmpty?.() : undefined;
    const waitMs = this.#rules.waitMs(this.#waiting, this.#running);
    const leftMs = oldest.since + waitMs - performance.now();
    if (leftMs <= 0) void runDetached(() => this.#start());
    else if (Number.isFinite(leftMs))
      this.#timer = setTimeout(() => this.#startIfDue(), leftMs);
  }

  async #start(): Promise<void> {
    const { slots, most } = this.#rules;
    const members: (T & Caller<R>)[] = [];
    this.#running = [...this.#running, members];
    const free = slots && (await slots.take());
    members.push(...this.#waiting.splice(0, most));
    this.#waiting.unshift(...(await commitTogether(members, this.#rules)));
    free?.();
    this.#running = this.#running.filter((one) => one !== members);
    this.#startIfDue();
  }
}

/**
 * After a failure, the halves are tried one after the other: at the same time, they would fight over whatever they all
 * change. A member that has to wait for a foreign transaction goes last. Never rejects.
 * @returns those that wait for the next transaction
 */
async function commitTogether<T, R, M extends T & Caller<R>>(
  members: readonly M[],
  { client, commit, togetherMs, deadlineMs }: SharingRules<T, R>,
): Promise<M[]> {
  const deadline = performance.now() + deadlineMs;
  const left: M[] = [];
  let parts: Parts<M> = [members];
  for (let [part, ...later] = parts; part; [part, ...later] = parts) {
    const leftMs = Math.max(0, deadline - performance.now());
    const mayWaitMs = part.length === 1 ? leftMs : Math.min(togetherMs, leftMs);
    try {
      const results = await commit(part, later.length === 0 ? mayWaitMs : 0);
      for (const [index, result] of results.entries()) part[index]?.resolve(result);
      left.push(...part.slice(results.length));
      parts = later;
    } catch (error) {
      if (isWriteConflict(error)) await endOrphans(client);
      parts = planAfter(error, part, later, leftMs > 0);
    }
  }
  return left;
}

function planAfter<M extends Caller<never>>(
  error: unknown,
  part: readonly M[],
  later: Parts<M>,
  hasTime: boolean,
): Parts<M> {
  // A commit whose outcome is unknown concerns all, and must not be sent again.
  if (part.length > 1 && !affectsAllOperations(error)) {
    const half = Math.ceil(part.length / 2);
    return [part.slice(0, half), part.slice(half), ...later];
  }
  if (isWriteConflict(error) && later.length > 0 && hasTime)
    return [[...later.flat(), ...part]];
  for (const { reject } of part) reject(error);
  return later;
}
