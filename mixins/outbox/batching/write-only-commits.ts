/**
 * Combines write-only transactions, which have buffered their writes and have read nothing, into shared commits. That
 * has the same effect as committing them one after the other. Under load, they then share the write command, the commit
 * and the wait for the disk. Without load, each commits at the end of the event loop's turn.
 */
import type { MongoClient } from "mongodb";
import {
  type CollectionWrites,
  sendWrites,
} from "../../base/mongo/batching/send-writes.ts";
import { RETRY_DEADLINE_MS, withTransaction } from "../../base/mongo/with-transaction.ts";
import { formatId } from "../../base/util/values/ids.ts";
import { type CallDeadline, throwIfLate } from "../call-deadline.ts";
import { CommitQueue, type QueueItem } from "./commit-queue.ts";

/** While fewer commits than this are running, the next commit waits for no other. */
const TARGET_CONCURRENCY = 2;
/**
 * Even if `TARGET_CONCURRENCY` commits are running, another one starts once this many writes are waiting, or after
 * `MAX_WAIT_MS`.
 */
const FULL_BATCH_SIZE = 200;
const MAX_WAIT_MS = 50;
/**
 * The longest wait for writes that change the same document as a running commit. Starting them earlier would only cause
 * a write conflict.
 */
const CONTENDED_WAIT_MS = 1_000;

export type WriteOnlyCommits = (
  writes: readonly CollectionWrites[],
  deadline?: CallDeadline,
) => Promise<void>;

interface WriteOnlyTransaction extends QueueItem {
  readonly writes: readonly CollectionWrites[];
  readonly size: number;
  readonly targets: readonly string[];
}

/**
 * Returns a function that commits a transaction's writes, possibly together with those of other transactions. Create
 * one for each database, so that a database that rejects writes does not delay the others.
 */
export function createWriteOnlyCommits(client: MongoClient): WriteOnlyCommits {
  const queue = new CommitQueue<WriteOnlyTransaction, void>({
    client,
    waitMs: computeWaitMs,
    listIndependent(transactions, runningCommits) {
      const busyTargets = new Set(
        runningCommits.flat().flatMap(({ targets }) => targets),
      );
      return transactions.filter(
        ({ targets }) => !targets.some((target) => busyTargets.has(target)),
      );
    },
    waitsForTurn: (transactions) => countWrites(transactions) < FULL_BATCH_SIZE,
    maxItems: Number.POSITIVE_INFINITY,
    splitAfterMs: 100,
    deadlineMs: RETRY_DEADLINE_MS,
    async commit(members, conflictRetryMs) {
      await withTransaction(
        client,
        async (session) => {
          for (const { deadline } of members) throwIfLate(deadline);
          await sendWrites(client, session, mergeWrites(members));
        },
        { conflictRetryMs, beforeCommit: "service.in-transaction" },
      );
      return members.map(() => undefined);
    },
  });
  return (writes, deadline) =>
    queue.add({
      writes,
      deadline,
      size: writes.reduce((sum, group) => sum + group.writes.length, 0),
      targets: writes.flatMap(listTargets),
    });
}

const countWrites = (transactions: readonly WriteOnlyTransaction[]): number =>
  transactions.reduce((sum, { size }) => sum + size, 0);

function computeWaitMs(
  waitingTransactions: readonly WriteOnlyTransaction[],
  runningCommits: readonly (readonly WriteOnlyTransaction[])[],
): number {
  const size = countWrites(waitingTransactions);
  const waitingTargets = new Set(waitingTransactions.flatMap(({ targets }) => targets));
  const hasSameTarget = ({ targets }: WriteOnlyTransaction): boolean =>
    targets.some((target) => waitingTargets.has(target));
  // The search for running writes to the same documents is skipped if only inserts are waiting, because inserts have no
  // `targets`. Otherwise an import would scan all running writes for each new row.
  if (
    waitingTargets.size > 0 &&
    runningCommits.some((members) => members.some(hasSameTarget))
  )
    return size < 10 * FULL_BATCH_SIZE ? CONTENDED_WAIT_MS : 0;
  return runningCommits.length < TARGET_CONCURRENCY || size >= FULL_BATCH_SIZE
    ? 0
    : MAX_WAIT_MS;
}

/**
 * Returns a key for each document that the writes update or delete. All filters without an id get the same key for
 * their collection.
 */
const listTargets = ({ collection, writes }: CollectionWrites): string[] =>
  writes.flatMap((write) =>
    write.name === "insertOne"
      ? []
      : `${collection.namespace} ${formatId(write.filter?._id)}`,
  );

function mergeWrites(members: readonly WriteOnlyTransaction[]): CollectionWrites[] {
  const writeGroups = members.flatMap(({ writes }) => writes);
  return [
    ...Map.groupBy(writeGroups, ({ collection }) => collection.namespace).values(),
  ].map((groups) => ({
    collection: (groups[0] as CollectionWrites).collection,
    writes: groups.flatMap(({ writes }) => writes),
  }));
}
