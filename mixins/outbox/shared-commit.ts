/** Commits the work of several callers in as few transactions as possible, so that none of them fails because of another. */
import type { MongoClient } from "mongodb";
import { endOrphans } from "../mongo/orphans.ts";
import { concernsAll, isWriteConflict } from "../util/errors/failure.ts";

interface Caller {
  reject(error: unknown): void;
}
type Parts<M> = readonly (readonly M[])[];

export interface SharedCommit<M> {
  readonly client: MongoClient;
  /** Commits them in one transaction, which it repeats after conflicts for that many milliseconds, and tells them. */
  commit(members: readonly M[], conflictMs: number): Promise<void>;
  /** How long all of them stay together through conflicts, such as with other nodes over a counter. */
  readonly togetherMs: number;
  /** After this time, a member that meets a conflict by itself has failed. */
  readonly deadlineMs: number;
}

/**
 * After a failure, the halves are tried one after the other: at the same time, they would fight over whatever they all
 * change. A member that has to wait for a foreign transaction goes last. Never rejects.
 */
export async function commitTogether<M extends Caller>(
  members: readonly M[],
  shared: SharedCommit<M>,
): Promise<void> {
  const { commit, togetherMs, deadlineMs } = shared;
  const deadline = performance.now() + deadlineMs;
  let parts: Parts<M> = [members];
  for (let [part, ...later] = parts; part; [part, ...later] = parts) {
    const leftMs = Math.max(0, deadline - performance.now());
    const mayWaitMs = part.length === 1 ? leftMs : Math.min(togetherMs, leftMs);
    try {
      await commit(part, later.length === 0 ? mayWaitMs : 0);
      parts = later;
    } catch (error) {
      if (isWriteConflict(error)) await endOrphans(shared.client);
      parts = planAfter(error, part, later, leftMs > 0);
    }
  }
}

function planAfter<M extends Caller>(
  error: unknown,
  part: readonly M[],
  later: Parts<M>,
  hasTime: boolean,
): Parts<M> {
  // A commit whose outcome is unknown concerns all, and must not be sent again.
  if (part.length > 1 && !concernsAll(error)) {
    const half = Math.ceil(part.length / 2);
    return [part.slice(0, half), part.slice(half), ...later];
  }
  if (isWriteConflict(error) && later.length > 0 && hasTime)
    return [[...later.flat(), ...part]];
  for (const { reject } of part) reject(error);
  return later;
}
