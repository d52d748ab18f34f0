/** What the function of a transaction gets. */
import type { ClientSession, Db, Document } from "mongodb";
import type { EventMeta } from "../amqp/envelope.ts";
import type { OwnEvent, PayloadOf } from "../contracts/contract.ts";
import type { Doc, SessionCollection } from "../mongo/session-collection.ts";
import type { JobKey, NewJob } from "./job-row.ts";
import type { FactOptions, OutboxRow } from "./row.ts";

/** A transaction of service `O`. */
export interface Tx<O extends string = string> {
  /** For operations that `collection` does not offer. Pass it to every one of them. */
  readonly session: ClientSession;
  readonly db: Db;
  /** The same time throughout the transaction. */
  readonly now: Date;
  readonly cause: EventMeta;
  /** Without a type, the documents of a service with a contract have texts as ids. */
  collection<T extends Document = string extends O ? Document : Doc>(
    name: string,
  ): SessionCollection<T>;
  /**
   * Of simultaneous transactions that lock the same key in this database, one commits and the others run again, on any node.
   * So what this one has read, or will read, includes all that the others have written.
   */
  lock(key: string | number | { toHexString(): string }): Promise<unknown>;
  /**
   * Writes an event to the outbox. The relay publishes it after the commit.
   * @returns its eventId
   * @throws NotOwnerError, ContractViolatedError, PayloadTooLargeError
   */
  publish<K extends OwnEvent<O>>(
    eventType: K,
    payload: PayloadOf<K>,
    options?: FactOptions,
  ): string;
  /**
   * Schedules jobs. They exist only if this transaction commits, and start afterwards or when they
   * are due. An existing job with the same key is left unchanged.
   * @throws Error if no pool of the service has the lane
   */
  schedule(...jobs: readonly NewJob[]): Promise<void>;
  /** The same, but replaces an existing job with the same key. */
  reschedule(job: NewJob): Promise<void>;
  /** Cancels the job with that key, if it exists. */
  unschedule(job: JobKey): Promise<void>;
  /** Writes a prepared row, for replays. */
  enqueue(row: OutboxRow): void;
  /** Runs after the commit, unless the process dies. Use it only for optimisations. Must not throw. */
  afterCommit(hook: () => void): void;
}
