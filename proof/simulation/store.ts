/**
 * A MongoDB as far as the backbone sees it: documents, one oplog, atomic operations, a clock of its own that may jump.
 * It runs the real filters and updates (mingo interprets MongoDB's query language).
 */
import { Aggregator } from "mingo/aggregator";
import { Context } from "mingo/core";
import { $add, $literal, $lte } from "mingo/operators/expression";
import { $set } from "mingo/operators/pipeline";
import { $eq, $exists, $expr, $gt, $in, $not, $or } from "mingo/operators/query";
import { Query } from "mingo/query";
import { update } from "mingo/updater";
import { LEASE_ID } from "#backbone/operations";
import type { OutboxRow } from "../../mixins/outbox/row.ts";
import type { RowChange } from "../../mixins/relay/row-updates.ts";
import type { ScanRange, ScanResult } from "../../mixins/relay/sweep.ts";
import { computeFinishedUpTo } from "../../mixins/relay/sweep-range.ts";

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

/** An unrelated document whose change event is too large, so that every read of it fails. */
export interface Foreign {
  _id: string;
  foreign: true;
}

export type OplogEntry = OutboxRow | Barrier | Foreign;
export const isRow = (entry: OplogEntry): entry is OutboxRow =>
  !("fence" in entry || "foreign" in entry);

const compiled = new WeakMap<object, Query>();

export class Store {
  readonly outbox = new Map<string, OutboxRow>();
  /** Row id -> the cluster's time when it was written, in a transaction that committed later. */
  readonly arrivals = new Map<string, number>();
  /** Ids of the rows that have a receipt. */
  readonly receipts = new Set<string>();
  /** Where the next sweep begins to read. */
  position = { verified: 0n, read: 0n };
  /** The cluster's time never goes back, whatever a server's clock does. */
  #time = 0;
  /** Inserts in commit order; an event's position is its index. */
  readonly oplog: OplogEntry[] = [];
  /** Positions before this one can't be resumed from any more. */
  truncatedTo = 0;
  lease: LeaseState = { _id: LEASE_ID, holder: "", epoch: 0, expiresAt: new Date(0) };
  /** Milliseconds of the server's clock. */
  now = 1_000_000;
  /** Called whenever a checkpoint is written. */
  readonly onCheckpoint: (token: number) => void;
  readonly onReceipt: (row: OutboxRow) => void;
  /** Caches compiled filters by object identity. */
  readonly #queries = compiled;

  constructor(watch: {
    onCheckpoint: (token: number) => void;
    onReceipt: (row: OutboxRow) => void;
  }) {
    this.onCheckpoint = watch.onCheckpoint;
    this.onReceipt = watch.onReceipt;
  }

  get time(): number {
    this.#time = Math.max(this.#time, this.now);
    return this.#time;
  }

  /** Writes a row in a transaction that has not committed yet. */
  write(row: OutboxRow): void {
    this.#time = this.time + 1;
    this.arrivals.set(row._id, this.#time);
  }

  /** Commits an entry, writing it first if necessary. */
  insert(row: OplogEntry): void {
    if (isRow(row)) {
      if (!this.arrivals.has(row._id)) this.write(row);
      this.outbox.set(row._id, structuredClone(row));
    }
    this.oplog.push(row);
  }

  scan({ after, until, limit }: ScanRange): ScanResult {
    const rows = [...this.outbox.values()]
      .map((row) => ({
        id: row._id,
        arrived: BigInt(this.arrivals.get(row._id) ?? 0),
        isFinished: !this.isOpen(row),
      }))
      .filter(
        ({ arrived }) => arrived > after && (until === undefined || arrived <= until),
      )
      .sort((a, b) => Number(a.arrived - b.arrived));
    const ids = rows.flatMap(({ id, isFinished }) => (isFinished ? [] : id));
    return { ids: ids.slice(0, limit), upTo: computeFinishedUpTo(after, rows) };
  }

  /** Neither published nor set aside. */
  isOpen(row: OutboxRow): boolean {
    return !this.receipts.has(row._id) && !row.waits && !row.failed;
  }

  find(filter: object): OutboxRow[] {
    const query =
      this.#queries.get(filter) ?? new Query(filter as never, options as never);
    this.#queries.set(filter, query);
    return [...this.outbox.values()].filter((row) => query.test(row as never));
  }

  receive(ids: readonly string[]): void {
    for (const id of ids) {
      const row = this.outbox.get(id);
      if (row && !this.receipts.has(id)) this.onReceipt(row);
      this.receipts.add(id);
    }
  }

  change({ filter, update: change }: RowChange): void {
    for (const row of this.find(filter))
      update(row as never, change as never, [], {}, { queryOptions: options } as never);
  }

  /** @returns the lease after the change; undefined when the filter does not match */
  changeLease(filter: object, pipeline: object): LeaseState | undefined {
    const now = new Date(this.now);
    if (
      !new Query(withNow(filter, now) as never, options as never).test(
        this.lease as never,
      )
    )
      return undefined;
    const before = this.lease.token;
    if (Array.isArray(pipeline)) {
      this.lease = new Aggregator(withNow(pipeline, now) as never, options as never).run([
        this.lease,
      ])[0] as unknown as LeaseState;
    } else
      update(this.lease as never, pipeline as never, [], {}, {
        queryOptions: options,
      } as never);
    if (this.lease.token !== undefined && this.lease.token !== before)
      this.onCheckpoint(this.lease.token);
    return this.lease;
  }
}

/** Replaces `$$NOW` with the simulated time, since mingo would use the real clock. */
function withNow(value: unknown, now: Date): unknown {
  if (value === "$$NOW") return now;
  if (Array.isArray(value)) return value.map((one) => withNow(one, now));
  if (typeof value !== "object" || value === null || value instanceof Date) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, one]) => [key, withNow(one, now)]),
  );
}
