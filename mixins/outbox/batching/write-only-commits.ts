/**
 * Commits write-only transactions: those that have only collected writes, and so have neither read nor sent anything. Several
 * of them in one transaction have the same effect as one after the other. So under load they share their two commands and
 * their wait for the disk; otherwise none waits.
 */
import type { MongoClient } from "mongodb";
import { sendWrites, type WritesOf } from "../../mongo/batching/send-writes.ts";
import type { SendWrites } from "../../mongo/batching/write-buffer.ts";
import { DEADLINE_MS, withTransaction } from "../../mongo/with-transaction.ts";
import { formatId } from "../../util/values/ids.ts";
import { groupBy } from "../../util/values/tables.ts";
import { CommitQueue } from "./commit-queue.ts";

/** With fewer running commits, the next one starts at once. */
const AT_A_TIME = 2;
/** A group starts despite `AT_A_TIME` when it has `FULL` writes, or has waited `LONGEST_WAIT_MS` milliseconds. */
const FULL = 200;
const LONGEST_WAIT_MS = 50;
/** A group waits up to this many milliseconds if it changes a document of a running commit, because they would only conflict. */
const CONTENDED_WAIT_MS = 1_000;

interface WriteOnly {
  readonly writes: readonly WritesOf[];
  readonly size: number;
  readonly targets: readonly string[];
}

/** Make one for each database, so that a database that refuses writes does not delay others. */
export function createWriteOnlyCommits(client: MongoClient): SendWrites {
  const queue = new CommitQueue<WriteOnly, void>({
    client,
    waitMs,
    most: Number.POSITIVE_INFINITY,
    togetherMs: 100,
    deadlineMs: DEADLINE_MS,
    async commit(members, conflictMs) {
      await withTransaction(
        client,
        (session) => sendWrites(client, session, merge(members)),
        { conflictMs, beforeCommit: "service.in-transaction" },
      );
      return members.map(() => undefined);
    },
  });
  return (writes) =>
    queue.add({
      writes,
      size: writes.reduce((sum, some) => sum + some.writes.length, 0),
      targets: writes.flatMap(listTargets),
    });
}

function waitMs(
  waiting: readonly WriteOnly[],
  running: readonly (readonly WriteOnly[])[],
): number {
  const size = waiting.reduce((sum, one) => sum + one.size, 0);
  const wanted = new Set(waiting.flatMap(({ targets }) => targets));
  const isWanted = ({ targets }: WriteOnly): boolean =>
    targets.some((one) => wanted.has(one));
  // Inserts want nothing. An import of them would otherwise look at all running rows for each new one.
  if (wanted.size > 0 && running.some((members) => members.some(isWanted)))
    return size < 10 * FULL ? CONTENDED_WAIT_MS : 0;
  return running.length < AT_A_TIME || size >= FULL ? 0 : LONGEST_WAIT_MS;
}

/** The documents that the writes change. Filters without an id count as one document of their collection. */
const listTargets = ({ collection, writes }: WritesOf): string[] =>
  writes.flatMap((write) =>
    write.name === "insertOne"
      ? []
      : `${collection.namespace} ${formatId(write.filter?._id)}`,
  );

function merge(members: readonly WriteOnly[]): WritesOf[] {
  const all = members.flatMap(({ writes }) => writes);
  return [...groupBy(all, ({ collection }) => collection.namespace).values()].map(
    (same) => ({
      collection: (same[0] as WritesOf).collection,
      writes: same.flatMap(({ writes }) => writes),
    }),
  );
}
