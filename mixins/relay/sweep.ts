/**
 * The safety path, which finds rows that the change stream has not published. The sweep notes its candidates and sends a
 * barrier row through the change stream. When the change stream has read the barrier, the sweep publishes those candidates that
 * are still unpublished. This needs no clock, and it never overtakes a slow change stream; a stalled one is not waited for.
 *
 * It is a generator of steps. `SweepRunner` carries them out on MongoDB, and the simulation on its own store.
 */
import type { Filter } from "mongodb";
import type { Outcome } from "../amqp/publisher.ts";
import {
  LEFT_TO_SWEEP,
  type OutboxRow,
  REFUSED,
  REQUESTED,
  RETURNED,
} from "../outbox/row.ts";
import {
  FIRST_PAUSE_MS,
  pauseAfter,
  type StillRefused,
  waitOf,
} from "./refusal-backoff.ts";
import type { SweepRange } from "./sweep-range.ts";

/** A row that shows the sweep how far the change stream has read. Stored in the relay's own database. */
export interface BarrierRow {
  _id: string;
  fence: true;
  eventId: "";
  meta: object;
  body: "";
}

/**
 * Maximum number of candidates per database and round. It must exceed the number of rows in progress, or a round might find only
 * those. They are at most twice the largest window (`RELAY_WINDOW`, 10,000).
 */
const ROUND = 25_000;
/** Rows read at once; with the largest events this is 12 MB. */
const CHUNK = 50;
/** Maximum number of refused rows that are sent again before the next outcome is awaited. */
const BURST = 64;

/** How far an outbox has been read, by the cluster's time. */
export interface SweepPosition {
  /** Every row that has arrived up to then is finished (see `Arrival`), and no more can arrive. */
  verified: bigint;
  /** How far the last sweep came. */
  read: bigint;
}
const NOWHERE: SweepPosition = { verified: 0n, read: 0n };
/** A part of an outbox, by time of arrival. */
export interface Scan {
  after: bigint;
  /** undefined: to the end. */
  until?: bigint;
  /** The scan stops when it has found this many rows. It may return more, because it reads whole pages. */
  limit: number;
}
export interface Scanned {
  /** The unfinished rows, oldest first. */
  ids: string[];
  /** Every earlier row of this part is finished. */
  upTo: bigint;
}

/** The answer to each step. */
interface Answers {
  /** The cluster's time. */
  time: bigint;
  position: SweepPosition;
  scan: Scanned;
  /** Stores a new position. */
  save: undefined;
  /** Ids, at most `limit`. */
  ids: string[];
  /** Those of the rows that still have to be published, complete and ordered by id. */
  rows: OutboxRow[];
  /** Distinct event types. */
  types: string[];
  /** Distinct routing keys of refused rows. */
  "refused keys": string[];
  /** The time by the clock that sets `refused.lastTriedAt`, in milliseconds. */
  now: number;
  /** Inserts a barrier and waits until the change stream has read it or has stalled. */
  barrier: undefined;
  /** Announces the start or end of publishing. Rows that are finished in between must not be sent again. */
  publishing: undefined;
  /** Waits for room and publishes the row. `sent` is false if that is no longer necessary. */
  publish: { sent: boolean };
  /** The same, but waits for the outcome. */
  probe: { sent: boolean; outcome?: Outcome };
  /** The next row of the query, or undefined at the end. */
  next: OutboxRow | undefined;
}

export type SweepStep =
  | { do: "time" }
  | { do: "position"; database: string }
  | ({ do: "scan"; database: string } & Scan)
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

export interface SweepView {
  databases: readonly string[];
  range: SweepRange;
  /** The row is in progress, or was finished since the sweep started publishing. */
  isKnown: (id: string) => boolean;
  mayGoOn: () => boolean;
}

export interface Swept {
  /** Number of rows sent. */
  sent: number;
  /** False: the sweep was interrupted, so rows may remain. */
  isComplete: boolean;
  refused: StillRefused[];
}

export type Sweep = Generator<SweepStep, Swept, unknown>;

function* ask<K extends SweepStep["do"]>(
  step: Extract<SweepStep, { do: K }> & { do: K },
): Generator<SweepStep, Answers[K], unknown> {
  return (yield step) as Answers[K];
}

export function* sweep(given: SweepView): Sweep {
  let sent = 0;
  let isComplete = true;
  // Once this has returned false, it stays false, so that an interrupted sweep never counts as complete.
  const mayGoOn = (): boolean => {
    isComplete &&= given.mayGoOn();
    return isComplete;
  };
  const view = { ...given, mayGoOn };
  for (;;) {
    const candidates = yield* findCandidates(view);
    if (candidates.length === 0) break;
    yield* ask<"barrier">({ do: "barrier" });
    yield* ask<"publishing">({ do: "publishing", on: true });
    const published = yield* publishStill(view, candidates);
    yield* ask<"publishing">({ do: "publishing", on: false });
    sent += published;
    if (published === 0 || !mayGoOn()) break;
  }
  const databases = yield* findWaiting(view);
  sent += yield* retryReturned({ ...view, databases });
  const refused: StillRefused[] = [];
  for (const database of databases)
    for (const routingKey of yield* ask<"refused keys">({
      do: "refused keys",
      database,
    })) {
      const { published, waitMs } = yield* retryRefused(view, database, routingKey);
      sent += published;
      if (waitMs !== undefined) refused.push({ routingKey, waitMs });
    }
  return { sent, isComplete, refused };
}

interface Candidates {
  database: string;
  ids: string[];
}

function* findCandidates({
  databases,
  range,
  isKnown,
}: SweepView): Generator<SweepStep, Candidates[], unknown> {
  const found: Candidates[] = [];
  const time = yield* ask<"time">({ do: "time" });
  const horizon = range.horizon(time);
  for (const database of databases) {
    const requested = yield* ask<"ids">({
      do: "ids",
      database,
      filter: REQUESTED,
      limit: ROUND,
    });
    const missed = yield* missedRows(range, database, time, horizon);
    const unknown = [...requested, ...missed].filter((id) => !isKnown(id));
    if (unknown.length > 0) found.push({ database, ids: unknown });
  }
  return found;
}

/** Finds new rows without a receipt: the change stream has not read them yet, or never will. */
function* missedRows(
  range: SweepRange,
  database: string,
  time: bigint,
  horizon: bigint | undefined,
): Generator<SweepStep, string[], unknown> {
  const position = yield* ask<"position">({ do: "position", database });
  // A position in the future comes from another cluster, whose clock was ahead: the data were moved here by a backup.
  const { verified, read } = position.verified > time ? NOWHERE : position;
  const old: string[] = [];
  if (horizon !== undefined && horizon > verified) {
    const part = { after: verified, until: horizon, limit: ROUND };
    const { ids, upTo } = yield* ask<"scan">({ do: "scan", database, ...part });
    if (upTo > verified)
      yield* ask<"save">({ do: "save", database, position: { verified: upTo } });
    if (ids.length >= ROUND) return ids;
    old.push(...ids);
  }
  const { after, done } = range.begin(database, read, horizon ?? verified);
  const rest = { after, limit: ROUND };
  const { ids, upTo } = yield* ask<"scan">({ do: "scan", database, ...rest });
  // An idle outbox is not written to.
  if (upTo > after || upTo < read)
    yield* ask<"save">({ do: "save", database, position: { read: upTo } });
  done();
  return [...old, ...ids];
}

function* publishStill(
  view: SweepView,
  candidates: Candidates[],
): Generator<SweepStep, number, unknown> {
  let published = 0;
  for (const { database, ids } of candidates) {
    for (let at = 0; at < ids.length; at += CHUNK) {
      const chunk = ids.slice(at, at + CHUNK);
      for (const row of yield* ask<"rows">({ do: "rows", database, ids: chunk })) {
        if (!view.mayGoOn()) return published;
        if ((yield* ask<"publish">({ do: "publish", database, row })).sent) published++;
      }
    }
  }
  return published;
}

/** The outboxes that hold returned or refused rows, which nearly none does. */
function* findWaiting({ databases }: SweepView): Generator<SweepStep, string[], unknown> {
  const waiting: string[] = [];
  for (const database of databases) {
    const ids = yield* ask<"ids">({
      do: "ids",
      database,
      filter: LEFT_TO_SWEEP,
      limit: 1,
    });
    if (ids.length > 0) waiting.push(database);
  }
  return waiting;
}

/** Sends one probe per event type. If it succeeds, the other rows follow. */
function* retryReturned(view: SweepView): Generator<SweepStep, number, unknown> {
  let published = 0;
  for (const database of view.databases) {
    const types = yield* ask<"types">({ do: "types", database, filter: RETURNED });
    for (const eventType of types)
      published += yield* retryType(view, database, { ...RETURNED, eventType });
  }
  return published;
}

function* retryType(
  view: SweepView,
  database: string,
  filter: Filter<OutboxRow>,
): Generator<SweepStep, number, unknown> {
  let published = 0;
  for (;;) {
    const row = yield* ask<"next">({ do: "next", database, filter });
    if (!row || !view.mayGoOn()) return published;
    if (published > 0) {
      if ((yield* ask<"publish">({ do: "publish", database, row })).sent) published++;
      continue;
    }
    const { sent, outcome } = yield* ask<"probe">({ do: "probe", database, row });
    if (!sent) continue;
    if (outcome?.kind !== "routed") return published;
    published++;
  }
}

/**
 * Tries the first row when it is due. The others follow in bursts that double, until one is refused again: a queue with
 * room for a few must not cause another copy of all.
 * @returns `waitMs` if rows are left
 */
function* retryRefused(
  view: SweepView,
  database: string,
  routingKey: string,
): Generator<SweepStep, { published: number; waitMs?: number }, unknown> {
  const filter = { ...REFUSED, "refused.routingKey": routingKey };
  let published = 0;
  for (let unawaited = 0; ; ) {
    const row = yield* ask<"next">({ do: "next", database, filter });
    if (!row || !view.mayGoOn()) return { published };
    const isFirst = published === 0;
    const waitMs = isFirst ? waitOf(row, yield* ask<"now">({ do: "now" })) : 0;
    if (waitMs > 0) return { published, waitMs };
    const state = yield* sendAgain(database, row, unawaited-- <= 0);
    if (state === "left") return { published, waitMs: pauseAfterAnother(row, isFirst) };
    // A row that is given up says nothing about the queue.
    if (state === "given up") continue;
    if (state === "taken") unawaited = Math.min(published, BURST - 1);
    published++;
  }
}

function* sendAgain(
  database: string,
  row: OutboxRow,
  awaitsOutcome: boolean,
): Generator<SweepStep, "on its way" | "taken" | "left" | "given up", unknown> {
  if (!awaitsOutcome) {
    const { sent } = yield* ask<"publish">({ do: "publish", database, row });
    return sent ? "on its way" : "left";
  }
  const { outcome } = yield* ask<"probe">({ do: "probe", database, row });
  if (!outcome || outcome.kind === "refused") return "left";
  return outcome.kind === "failed" ? "given up" : "taken";
}

/** The pause after another refusal. It is short if the queue has just accepted other rows, because it is being emptied then. */
const pauseAfterAnother = ({ refused }: OutboxRow, isFirst: boolean): number =>
  isFirst ? pauseAfter((refused?.count ?? 0) + 1) : FIRST_PAUSE_MS;
