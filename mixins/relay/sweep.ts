/**
 * The sweep finds and publishes the outbox rows that the change stream has missed:
 * 1. It collects the ids of unpublished rows, the candidates.
 * 2. It inserts a marker row, the barrier, and waits until the change stream has read it or has stalled.
 * 3. It publishes the candidates that are still unpublished. So it does not overtake a slow stream, and needs no
 *    clock for that.
 *
 * The sweep is a generator that yields its I/O as steps. `SweepRunner` executes them on MongoDB, and the simulation
 * tests on their own store.
 */
import type { Filter } from "mongodb";
import type { Outcome } from "../base/amqp/publisher.ts";
import {
  type OutboxRow,
  REJECTED_ROWS,
  REPUBLISHED_ROWS,
  UNROUTABLE_ROWS,
  WAITING_ROWS,
} from "../outbox/row.ts";
import {
  computeBackoffMs,
  computeWaitMs,
  FIRST_PAUSE_MS,
  type RefusedKey,
} from "./refusal-backoff.ts";
import type { SweepRange } from "./sweep-range.ts";

/**
 * A marker row that the relay inserts into its own outbox. When the change stream delivers it, the stream has read all
 * earlier commits.
 */
export interface BarrierRow {
  _id: string;
  fence: true;
  eventId: "";
  meta: object;
  body: "";
}

/**
 * The maximum number of unpublished rows that one query collects from an outbox. Rows that are being published right
 * now also look unpublished, so the limit must exceed their number, or the query might find only those. That number is
 * at most 20,000, twice the maximum of the setting `RELAY_WINDOW`.
 */
const MAX_CANDIDATES = 25_000;
/** The number of complete outbox rows that are read at once. With the largest events, this is 12 MB. */
const ROWS_PER_READ = 50;
/**
 * When rows that RabbitMQ has refused (nacked) are retried, at most this many are sent before the relay waits for
 * RabbitMQ's response.
 */
const MAX_BURST_SIZE = 64;

/** How far an outbox has been searched for unpublished rows. Both values are MongoDB cluster times. */
export interface SweepPosition {
  /**
   * Every row up to this time is published, failed or waiting for a retry, and no open transaction can still commit an
   * earlier row.
   */
  verified: bigint;
  /**
   * The time up to which the previous search has read. An open transaction may still commit a row with an earlier time.
   */
  read: bigint;
}
const START_POSITION: SweepPosition = { verified: 0n, read: 0n };
/** The part of an outbox to scan, as a range of insert times (MongoDB cluster times). */
export interface ScanRange {
  after: bigint;
  /** The last insert time to include. If it is undefined, the scan reads to the end of the outbox. */
  until?: bigint;
  /** The scan stops when it has found this many unpublished rows. It may return more, because it reads whole pages. */
  limit: number;
}
export interface ScanResult {
  /** The ids of the rows that still have to be published, oldest first. */
  ids: string[];
  /** The insert time up to which the scanned range has no row that still has to be published. */
  upTo: bigint;
}

/** The result type of each step that the `sweep` generator can yield, by the name of the step. */
interface StepResults {
  /** Reads MongoDB's current cluster time. */
  time: bigint;
  position: SweepPosition;
  scan: ScanResult;
  /** Stores how far the outbox has been scanned. */
  save: undefined;
  /** Reads the ids of the rows that match the step's filter, at most `limit` of them. */
  ids: string[];
  /** Loads the rows with the given ids that still have to be published, ordered by id. */
  rows: OutboxRow[];
  /** Reads the distinct event types of the rows that match the step's filter. */
  types: string[];
  /** Reads the distinct routing keys of the rows that RabbitMQ has refused. */
  "refused keys": string[];
  /** Reads the current time in milliseconds, from the same clock that sets a row's `refused.lastTriedAt`. */
  now: number;
  /** Inserts a marker row, and waits until the change stream has read it or has stalled. */
  barrier: undefined;
  /**
   * Marks the start or end of the phase in which the found rows are published. If the change stream publishes one of
   * those rows during this phase, it is not sent again.
   */
  publishing: undefined;
  /**
   * Waits until the publisher has capacity, and publishes the row. `sent` is false if the row was skipped, for example
   * as a duplicate.
   */
  publish: { sent: boolean };
  /** Publishes the row like the step `publish`, and also waits for RabbitMQ's response. */
  probe: { sent: boolean; outcome?: Outcome };
  /** Reads the next row that matches the step's filter. The result is undefined after the last row. */
  next: OutboxRow | undefined;
}

export type SweepStep =
  | { do: "time" }
  | { do: "position"; database: string }
  | ({ do: "scan"; database: string } & ScanRange)
  | { do: "save"; database: string; position: Partial<SweepPosition> }
  | { do: "ids"; database: string; filter: Filter<OutboxRow>; limit: number }
  | { do: "rows"; database: string; ids: readonly string[] }
  | { do: "types"; database: string; filter: Filter<OutboxRow> }
  | { do: "refused keys"; database: string }
  | { do: "now" }
  | { do: "barrier" }
  | { do: "publishing"; on: boolean }
  | { do: "publish"; database: string; row: OutboxRow }
  | { do: "probe"; database: string; row: OutboxRow }
  | { do: "next"; database: string; filter: Filter<OutboxRow> };

export interface SweepContext {
  databases: readonly string[];
  range: SweepRange;
  /**
   * Returns whether the search for unpublished rows must skip this row. That is the case if the row is being published
   * right now, or if its result was stored after the search began to publish.
   */
  isKnown: (id: string) => boolean;
  shouldContinue: () => boolean;
}

export interface SweepResult {
  /** The number of rows that were sent to RabbitMQ. */
  sentCount: number;
  /** False if the search was interrupted, so that unpublished rows may remain. */
  isComplete: boolean;
  refusedKeys: RefusedKey[];
}

export type SweepSteps = Generator<SweepStep, SweepResult, unknown>;

function* runStep<K extends SweepStep["do"]>(
  step: Extract<SweepStep, { do: K }> & { do: K },
): Generator<SweepStep, StepResults[K], unknown> {
  return (yield step) as StepResults[K];
}

export function* sweep(options: SweepContext): SweepSteps {
  let sentCount = 0;
  let isComplete = true;
  // Wraps `shouldContinue` so that it keeps returning false once it has done so. An interrupted search then never
  // counts as complete.
  const shouldContinue = (): boolean => {
    isComplete &&= options.shouldContinue();
    return isComplete;
  };
  const context = { ...options, shouldContinue };
  for (;;) {
    const candidates = yield* findCandidates(context);
    if (candidates.length === 0) break;
    yield* runStep<"barrier">({ do: "barrier" });
    yield* runStep<"publishing">({ do: "publishing", on: true });
    const publishedCount = yield* publishCandidates(context, candidates);
    yield* runStep<"publishing">({ do: "publishing", on: false });
    sentCount += publishedCount;
    if (publishedCount === 0 || !shouldContinue()) break;
  }
  const databases = yield* findDatabasesToRetry(context);
  sentCount += yield* retryUnroutableRows({ ...context, databases });
  const refusedKeys: RefusedKey[] = [];
  for (const database of databases)
    for (const routingKey of yield* runStep<"refused keys">({
      do: "refused keys",
      database,
    })) {
      const { publishedCount, waitMs } = yield* retryRefusedRows(
        context,
        database,
        routingKey,
      );
      sentCount += publishedCount;
      if (waitMs !== undefined) refusedKeys.push({ routingKey, waitMs });
    }
  return { sentCount, isComplete, refusedKeys };
}

interface Candidates {
  database: string;
  ids: string[];
}

function* findCandidates({
  databases,
  range,
  isKnown,
}: SweepContext): Generator<SweepStep, Candidates[], unknown> {
  const candidates: Candidates[] = [];
  const time = yield* runStep<"time">({ do: "time" });
  const horizon = range.advanceHorizon(time);
  for (const database of databases) {
    const republishRequestedIds = yield* runStep<"ids">({
      do: "ids",
      database,
      filter: REPUBLISHED_ROWS,
      limit: MAX_CANDIDATES,
    });
    const missedIds = yield* findMissedRows(range, database, time, horizon);
    const candidateIds = [...republishRequestedIds, ...missedIds].filter(
      (id) => !isKnown(id),
    );
    if (candidateIds.length > 0) candidates.push({ database, ids: candidateIds });
  }
  return candidates;
}

/**
 * Returns the ids of the new rows that are not recorded as published. The change stream has either missed them or not
 * read them yet.
 */
function* findMissedRows(
  range: SweepRange,
  database: string,
  time: bigint,
  horizon: bigint | undefined,
): Generator<SweepStep, string[], unknown> {
  const position = yield* runStep<"position">({ do: "position", database });
  // A stored position in the future is ignored. It comes from a backup of another cluster, whose clock was ahead.
  const { verified: verifiedUpTo, read: readUpTo } =
    position.verified > time ? START_POSITION : position;
  const olderIds: string[] = [];
  if (horizon !== undefined && horizon > verifiedUpTo) {
    const olderRange = { after: verifiedUpTo, until: horizon, limit: MAX_CANDIDATES };
    const { ids, upTo } = yield* runStep<"scan">({ do: "scan", database, ...olderRange });
    if (upTo > verifiedUpTo)
      yield* runStep<"save">({ do: "save", database, position: { verified: upTo } });
    if (ids.length >= MAX_CANDIDATES) return ids;
    olderIds.push(...ids);
  }
  const { after, done } = range.begin(database, readUpTo, horizon ?? verifiedUpTo);
  const recentRange = { after, limit: MAX_CANDIDATES };
  const { ids, upTo } = yield* runStep<"scan">({ do: "scan", database, ...recentRange });
  // The position is saved only if it has changed, so that an idle outbox causes no writes.
  if (upTo > after || upTo < readUpTo)
    yield* runStep<"save">({ do: "save", database, position: { read: upTo } });
  done();
  return [...olderIds, ...ids];
}

function* publishCandidates(
  context: SweepContext,
  candidates: Candidates[],
): Generator<SweepStep, number, unknown> {
  let publishedCount = 0;
  for (const { database, ids } of candidates) {
    for (let offset = 0; offset < ids.length; offset += ROWS_PER_READ) {
      const chunk = ids.slice(offset, offset + ROWS_PER_READ);
      for (const row of yield* runStep<"rows">({ do: "rows", database, ids: chunk })) {
        if (!context.shouldContinue()) return publishedCount;
        if ((yield* runStep<"publish">({ do: "publish", database, row })).sent)
          publishedCount++;
      }
    }
  }
  return publishedCount;
}

/**
 * Returns the databases whose outbox has rows that wait for a retry, for example because RabbitMQ returned them.
 * Usually there are none.
 */
function* findDatabasesToRetry({
  databases,
}: SweepContext): Generator<SweepStep, string[], unknown> {
  const databasesToRetry: string[] = [];
  for (const database of databases) {
    const ids = yield* runStep<"ids">({
      do: "ids",
      database,
      filter: WAITING_ROWS,
      limit: 1,
    });
    if (ids.length > 0) databasesToRetry.push(database);
  }
  return databasesToRetry;
}

/**
 * Retries the rows that RabbitMQ returned as unroutable. One row of each event type is tried first, and the rest follow
 * only if it reaches a queue.
 */
function* retryUnroutableRows(
  context: SweepContext,
): Generator<SweepStep, number, unknown> {
  let publishedCount = 0;
  for (const database of context.databases) {
    const types = yield* runStep<"types">({
      do: "types",
      database,
      filter: UNROUTABLE_ROWS,
    });
    for (const eventType of types)
      publishedCount += yield* retryEventType(context, database, {
        ...UNROUTABLE_ROWS,
        eventType,
      });
  }
  return publishedCount;
}

function* retryEventType(
  context: SweepContext,
  database: string,
  filter: Filter<OutboxRow>,
): Generator<SweepStep, number, unknown> {
  let publishedCount = 0;
  for (;;) {
    const row = yield* runStep<"next">({ do: "next", database, filter });
    if (!row || !context.shouldContinue()) return publishedCount;
    if (publishedCount > 0) {
      if ((yield* runStep<"publish">({ do: "publish", database, row })).sent)
        publishedCount++;
      continue;
    }
    const { sent, outcome } = yield* runStep<"probe">({ do: "probe", database, row });
    if (!sent) continue;
    if (outcome?.kind !== "routed") return publishedCount;
    publishedCount++;
  }
}

/**
 * Retries the rows of one routing key that RabbitMQ has refused (nacked). The first row is sent when its pause is over.
 * The other rows follow in bursts of doubling size, until a row is refused again. Sending all rows at once to a nearly
 * full queue would give the other queues a duplicate of each row.
 * @returns the number of rows sent, and the pause before the next retry if rows remain
 */
function* retryRefusedRows(
  context: SweepContext,
  database: string,
  routingKey: string,
): Generator<SweepStep, { publishedCount: number; waitMs?: number }, unknown> {
  const filter = { ...REJECTED_ROWS, "refused.routingKey": routingKey };
  let publishedCount = 0;
  for (let burstRemaining = 0; ;) {
    const row = yield* runStep<"next">({ do: "next", database, filter });
    if (!row || !context.shouldContinue()) return { publishedCount };
    const isFirst = publishedCount === 0;
    const waitMs = isFirst ? computeWaitMs(row, yield* runStep<"now">({ do: "now" })) : 0;
    if (waitMs > 0) return { publishedCount, waitMs };
    const resendResult = yield* resendRow(database, row, burstRemaining-- <= 0);
    if (resendResult === "left")
      return { publishedCount, waitMs: computeNextPauseMs(row, isFirst) };
    // A row that can't be sent at all does not show whether the full queue has space again. So it doesn't allow the
    // next rows to be sent without waiting for their responses.
    if (resendResult === "given up") continue;
    if (resendResult === "taken")
      burstRemaining = Math.min(publishedCount, MAX_BURST_SIZE - 1);
    publishedCount++;
  }
}

function* resendRow(
  database: string,
  row: OutboxRow,
  awaitsOutcome: boolean,
): Generator<SweepStep, "on its way" | "taken" | "left" | "given up", unknown> {
  if (!awaitsOutcome) {
    const { sent } = yield* runStep<"publish">({ do: "publish", database, row });
    return sent ? "on its way" : "left";
  }
  const { outcome } = yield* runStep<"probe">({ do: "probe", database, row });
  if (!outcome || outcome.kind === "refused") return "left";
  return outcome.kind === "failed" ? "given up" : "taken";
}

/**
 * Returns the pause before the next retry after RabbitMQ has refused a row again. If it was the first row of this
 * retry, the pause doubles. Otherwise the queue has just accepted other rows and is draining, so the pause is short.
 */
const computeNextPauseMs = ({ refused }: OutboxRow, isFirst: boolean): number =>
  isFirst ? computeBackoffMs((refused?.count ?? 0) + 1) : FIRST_PAUSE_MS;
