/**
 * Commits blind transactions: those that have only collected writes, and so have neither read nor sent anything. Several
 * of them in one transaction have the same effect as one after the other. So under load they share their two commands and
 * their wait for the disk; otherwise none waits.
 */
import type { MongoClient } from "mongodb";
import { sendWrites, type WritesOf } from "../mongo/send-writes.ts";
import { withTransaction } from "../mongo/transaction.ts";
import { concernsAll, isWriteConflict } from "../util/errors/failure.ts";
import { crashPoint } from "../util/process/crash-point.ts";
import { formatId } from "../util/values/ids.ts";
import { groupBy } from "../util/values/tables.ts";

/** With fewer running commits, the next one starts at once. */
const AT_A_TIME = 2;
/** A group starts without its turn when it has this many writes, or has waited this many milliseconds. */
const FULL = 200;
const LONGEST_WAIT_MS = 50;
/** The same for a group that changes a document of a running commit, with which it would only conflict. */
const CONTENDED_WAIT_MS = 1_000;
/** A group stays together through this many conflicts, such as with other nodes over a counter. */
const CONFLICTS = 5;

interface Blind {
  writes: readonly WritesOf[];
  resolve: () => void;
  reject: (error: unknown) => void;
}

/** Nothing was committed, and only one of the group may be to blame. No MongoError, because the runner would retry. */
class OneHasFailed extends Error {}

/** For one database, so that a database that refuses writes does not delay others. */
export class BlindCommits {
  readonly #client: MongoClient;
  #waiting: Blind[] = [];
  #size = 0;
  /** What the waiting group changes, and what each running one does. */
  #targets = new Set<string>();
  readonly #running = new Set<ReadonlySet<string>>();
  #waitsSince = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(client: MongoClient) {
    this.#client = client;
  }

  /** @throws what these writes would have caused in a transaction of their own */
  commit(writes: readonly WritesOf[]): Promise<void> {
    return new Promise((resolve, reject) => {
      if (this.#waiting.length === 0) this.#waitsSince = performance.now();
      this.#waiting.push({ writes, resolve, reject });
      for (const some of writes) this.#size += some.writes.length;
      for (const target of writes.flatMap(listTargets)) this.#targets.add(target);
      this.#startIfDue();
    });
  }

  #startIfDue(): void {
    if (this.#waiting.length === 0) return;
    const isContended = [...this.#running].some((targets) =>
      [...this.#targets].some((one) => targets.has(one)),
    );
    const isDue =
      (!isContended && this.#running.size < AT_A_TIME) ||
      this.#size >= (isContended ? 10 * FULL : FULL) ||
      performance.now() - this.#waitsSince >=
        (isContended ? CONTENDED_WAIT_MS : LONGEST_WAIT_MS);
    if (isDue) void this.#start();
    else this.#timer ??= setInterval(() => this.#startIfDue(), LONGEST_WAIT_MS);
  }

  async #start(): Promise<void> {
    const group = this.#waiting.splice(0);
    const targets = this.#targets;
    this.#targets = new Set();
    this.#size = 0;
    clearInterval(this.#timer);
    this.#timer = undefined;
    this.#running.add(targets);
    await commitGroup(this.#client, group);
    this.#running.delete(targets);
    this.#startIfDue();
  }
}

/** The documents that the writes change. Filters without an id count as one document of their collection. */
const listTargets = ({ collection, writes }: WritesOf): string[] =>
  writes.flatMap((write) =>
    write.name === "insertOne"
      ? []
      : `${collection.namespace} ${formatId(write.filter?._id)}`,
  );

/** Never rejects. After a failed commit nothing is sent again, because it may have taken effect. */
async function commitGroup(client: MongoClient, group: readonly Blind[]): Promise<void> {
  let conflicts = 0;
  try {
    await withTransaction(client, async (session) => {
      await sendWrites(client, session, merged(group)).catch((error: unknown) => {
        const staysTogether =
          concernsAll(error) || (isWriteConflict(error) && ++conflicts <= CONFLICTS);
        throw group.length > 1 && !staysTogether ? new OneHasFailed() : error;
      });
      crashPoint("service.in-transaction");
    });
    for (const { resolve } of group) resolve();
  } catch (error) {
    if (error instanceof OneHasFailed)
      await Promise.all(group.map((one) => commitGroup(client, [one])));
    else for (const { reject } of group) reject(error);
  }
}

function merged(group: readonly Blind[]): WritesOf[] {
  const all = group.flatMap(({ writes }) => writes);
  return [...groupBy(all, ({ collection }) => collection.namespace).values()].map(
    (same) => ({
      collection: (same[0] as WritesOf).collection,
      writes: same.flatMap(({ writes }) => writes),
    }),
  );
}
