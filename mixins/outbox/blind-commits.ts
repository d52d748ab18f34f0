/**
 * Commits blind transactions: those that have only collected writes, and so have neither read nor sent anything. Several
 * of them in one transaction have the same effect as one after the other. So under load they share their two commands and
 * their wait for the disk; otherwise none waits.
 */
import type { MongoClient } from "mongodb";
import { concernsAll } from "../errors/failure.ts";
import { sendWrites, type WritesOf } from "../mongo/send-writes.ts";
import { withTransaction } from "../mongo/transaction.ts";
import { crashPoint } from "../process/crash-point.ts";
import { groupBy } from "../values/tables.ts";

/** With fewer running commits, the next one starts at once. */
const AT_A_TIME = 2;
/** A group starts without its turn when it has this many writes, or has waited this many milliseconds. */
const FULL = 200;
const LONGEST_WAIT_MS = 50;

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
  #running = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(client: MongoClient) {
    this.#client = client;
  }

  /** @throws what these writes would have caused in a transaction of their own */
  commit(writes: readonly WritesOf[]): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ writes, resolve, reject });
      for (const some of writes) this.#size += some.writes.length;
      if (this.#running < AT_A_TIME || this.#size >= FULL) void this.#start();
      else this.#timer ??= setTimeout(() => void this.#start(), LONGEST_WAIT_MS);
    });
  }

  async #start(): Promise<void> {
    const group = this.#waiting.splice(0);
    this.#size = 0;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#running++;
    await commitGroup(this.#client, group);
    this.#running--;
    if (this.#waiting.length > 0 && this.#running < AT_A_TIME) void this.#start();
  }
}

/** Never rejects. After a failed commit nothing is sent again, because it may have taken effect. */
async function commitGroup(client: MongoClient, group: readonly Blind[]): Promise<void> {
  try {
    await withTransaction(client, async (session) => {
      await sendWrites(client, session, merged(group)).catch((error: unknown) => {
        throw group.length > 1 && !concernsAll(error) ? new OneHasFailed() : error;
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
