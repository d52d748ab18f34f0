/**
 * Commits blind transactions: those that have only collected writes, and so have neither read nor sent anything. Several
 * of them in one transaction have the same effect as one after the other. So under load they share their two commands and
 * their wait for the disk; otherwise none waits.
 */
import type { MongoClient } from "mongodb";
import { sendWrites, type WritesOf } from "../mongo/send-writes.ts";
import { DEADLINE_MS, withTransaction } from "../mongo/transaction.ts";
import { formatId } from "../util/values/ids.ts";
import { groupBy } from "../util/values/tables.ts";
import { commitTogether } from "./shared-commit.ts";

/** With fewer running commits, the next one starts at once. */
const AT_A_TIME = 2;
/** A group starts without its turn when it has this many writes, or has waited this many milliseconds. */
const FULL = 200;
const LONGEST_WAIT_MS = 50;
/** The same for a group that changes a document of a running commit, with which it would only conflict. */
const CONTENDED_WAIT_MS = 1_000;
/** See `SharedCommit`. */
const TOGETHER_MS = 100;

interface Blind {
  writes: readonly WritesOf[];
  resolve: () => void;
  reject: (error: unknown) => void;
}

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

const commitGroup = (client: MongoClient, group: readonly Blind[]): Promise<void> =>
  commitTogether(group, {
    client,
    togetherMs: TOGETHER_MS,
    deadlineMs: DEADLINE_MS,
    async commit(members, conflictMs) {
      await withTransaction(
        client,
        (session) => sendWrites(client, session, merged(members)),
        { conflictMs, beforeCommit: "service.in-transaction" },
      );
      for (const { resolve } of members) resolve();
    },
  });

function merged(group: readonly Blind[]): WritesOf[] {
  const all = group.flatMap(({ writes }) => writes);
  return [...groupBy(all, ({ collection }) => collection.namespace).values()].map(
    (same) => ({
      collection: (same[0] as WritesOf).collection,
      writes: same.flatMap(({ writes }) => writes),
    }),
  );
}
