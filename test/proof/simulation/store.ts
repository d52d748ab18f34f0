/**
 * Simulates the parts of MongoDB that the library uses: documents, one oplog, atomic operations, and a server clock
 * that may jump. It runs the library's real filters and updates with mingo, which interprets MongoDB's query language.
 */

import { Aggregator } from "mingo/aggregator";
import { Context } from "mingo/core";
import { $add, $literal, $lte } from "mingo/operators/expression";
import { $set } from "mingo/operators/pipeline";
import { $eq, $exists, $expr, $gt, $in, $not, $or } from "mingo/operators/query";
import { Query } from "mingo/query";
import { update } from "mingo/updater";
import { cloneDeep } from "mingo/util";
import { LEASE_ID } from "#backbone/operations";
import type { OutboxRow } from "../../../mixins/outbox/row.ts";
import type { RowChange } from "../../../mixins/relay/row-updates.ts";
import type { ScanRange, ScanResult } from "../../../mixins/relay/sweep.ts";
import { computeFinishedUpTo } from "../../../mixins/relay/sweep-range.ts";

/** Registers only the operators in use, because mingo copies its operator table for every query. */
const options = {
  context: Context.init({
    query: { $eq, $exists, $expr, $gt, $in, $not, $or },
    expression: { $add, $literal, $lte },
    pipeline: { $set },
  } as never),
};

export interface LeaseState {
  _id: string;
  holder: string;
  epoch: number;
  expiresAt: Date;
  token?: number;
}

export interface Barrier {
  _id: string;
  fence: true;
}

/** Another application's document whose change event is too large, so the change stream fails whenever it gets there. */
export interface OversizedDoc {
  _id: string;
  foreign: true;
}

export type OplogEntry = OutboxRow | Barrier | OversizedDoc;
export const isRow = (entry: OplogEntry): entry is OutboxRow =>
  !("fence" in entry || "foreign" in entry);

const compiledQueries = new WeakMap<object, Query>();

export class SimStore {
  readonly outbox = new Map<string, OutboxRow>();
  /** The cluster time at which each row was written, by row id. The row's transaction may commit later. */
  readonly arrivals = new Map<string, number>();
  /** The ids of the rows that the relay has recorded as sent. */
  readonly receipts = new Set<string>();
  /** The cluster times at which the relay's next sweep (its search for unpublished rows) starts to read. */
  sweepPosition = { verified: 0n, read: 0n };
  /** The cluster time. It never goes back, even if the server's clock does. */
  #time = 0;
  /** All inserts in commit order. An entry's index is its position in the change stream. */
  readonly oplog: OplogEntry[] = [];
  /** The oldest position that is still in the oplog. A change stream can't resume at an earlier position. */
  truncatedTo = 0;
  lease: LeaseState = { _id: LEASE_ID, holder: "", epoch: 0, expiresAt: new Date(0) };
  /** The server's clock, in milliseconds. */
  now = 1_000_000;
  /** Is called whenever the relay saves a new resume token. */
  readonly onCheckpoint: (token: number) => void;
  readonly onReceipt: (row: OutboxRow) => void;
  /** A cache of compiled queries, with the filter object as the key. */
  readonly #queries = compiledQueries;

  constructor(listeners: {
    onCheckpoint: (token: number) => void;
    onReceipt: (row: OutboxRow) => void;
  }) {
    this.onCheckpoint = listeners.onCheckpoint;
    this.onReceipt = listeners.onReceipt;
  }

  get time(): number {
    this.#time = Math.max(this.#time, this.now);
    return this.#time;
  }

  /** Writes a row in a transaction that has not committed yet. */
  writeUncommitted(row: OutboxRow): void {
    this.#time = this.time + 1;
    this.arrivals.set(row._id, this.#time);
  }

  /** Commits an entry, which makes it visible in the oplog. An outbox row that is not yet written is written first. */
  insert(row: OplogEntry): void {
    if (isRow(row)) {
      if (!this.arrivals.has(row._id)) this.writeUncommitted(row);
      this.outbox.set(row._id, cloneDeep(row));
    }
    this.oplog.push(row);
  }

  scan({ after, until, limit }: ScanRange): ScanResult {
    const rows = [...this.outbox.values()]
      .map((row) => ({
        id: row._id,
        arrived: BigInt(this.arrivals.get(row._id) ?? 0),
        isFinished: !this.isPending(row),
      }))
      .filter(
        ({ arrived }) => arrived > after && (until === undefined || arrived <= until),
      )
      .sort((a, b) => Number(a.arrived - b.arrived));
    const ids = rows.flatMap(({ id, isFinished }) => (isFinished ? [] : id));
    return { ids: ids.slice(0, limit), upTo: computeFinishedUpTo(after, rows) };
  }

  /**
   * Returns whether a row still has to be published, and is neither marked as failed nor set aside for a later retry
   * (`waits`).
   */
  isPending(row: OutboxRow): boolean {
    return !this.receipts.has(row._id) && !row.waits && !row.failed;
  }

  find(filter: object): OutboxRow[] {
    const query =
      this.#queries.get(filter) ?? new Query(filter as never, options as never);
    this.#queries.set(filter, query);
    return [...this.outbox.values()].filter((row) => query.test(row as never));
  }

  addReceipts(ids: readonly string[]): void {
    for (const id of ids) {
      const row = this.outbox.get(id);
      if (row && !this.receipts.has(id)) this.onReceipt(row);
      this.receipts.add(id);
    }
  }

  updateRows({ filter, update: rowUpdate }: RowChange): void {
    for (const row of this.find(filter))
      update(row as never, rowUpdate as never, [], {}, {
        queryOptions: options,
      } as never);
  }

  /**
   * Updates the relay's lease if it matches the filter.
   * @returns the updated lease, or undefined if the filter doesn't match
   */
  updateLease(filter: object, pipeline: object): LeaseState | undefined {
    const now = new Date(this.now);
    if (
      !new Query(withNow(filter, now) as never, options as never).test(
        this.lease as never,
      )
    )
      return undefined;
    const previousToken = this.lease.token;
    if (Array.isArray(pipeline)) {
      this.lease = new Aggregator(withNow(pipeline, now) as never, options as never).run([
        this.lease,
      ])[0] as unknown as LeaseState;
    } else
      update(this.lease as never, pipeline as never, [], {}, {
        queryOptions: options,
      } as never);
    if (this.lease.token !== undefined && this.lease.token !== previousToken)
      this.onCheckpoint(this.lease.token);
    return this.lease;
  }
}

/** Replaces `$$NOW` with the simulated time, since mingo would use the real clock. */
function withNow(value: unknown, now: Date): unknown {
  if (value === "$$NOW") return now;
  if (Array.isArray(value)) return value.map((item) => withNow(item, now));
  if (typeof value !== "object" || value === null || value instanceof Date) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [key, withNow(item, now)]),
  );
}
