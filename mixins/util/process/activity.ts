/** What a node does in the background, counted so that `settled()` can tell when it is idle. */
import { Traffic } from "./traffic.ts";

/** A running consumer, job runner, archiver of dead letters or timer of delayed events. */
export interface Worker {
  /** What it is working on in this process, as a sentence; undefined: nothing. */
  busy(): string | undefined;
  /** Asks its server for work that it has not begun, and begins it. @returns the same kind of sentence */
  waiting(): Promise<string | undefined>;
  /** Begins work that only waits for a larger batch. */
  hurry?(): void;
  /** An operator may have paused or resumed it. */
  followPauses?(): void;
  report?(): WorkerReport;
}

/** What a worker tells the other nodes with every heartbeat. */
export type WorkerReport = ConsumerReport | RunnerReport;

export interface ConsumerReport {
  consumer: string;
  /** How long it has had its oldest unacknowledged message. RabbitMQ does not tell. */
  holdsForMs: number;
  /** How many messages it has. Absent before 1.4.0. */
  held?: number;
  /** Attempts that have ended since the start, in any way. */
  results: number;
  /** A handler runs within its time limit, or an event waits for its retry or for a larger batch. */
  isWithinLimits: boolean;
  /** Its database takes no writes. */
  isPaused: boolean;
  /** It keeps postponing events, last for an error with this code. */
  postponed?: { code: string; forMs: number } | undefined;
}

export interface RunnerReport {
  database: string;
  /** As they are stored. */
  kinds: string[];
  lanes: string[];
  /** By stored kind: the jobs that have ended since the start, and when the last did. Absent before 1.4.0, as is the next field. */
  ended?: { kind: string; count: number; at: Date }[];
  /** The stored kinds with `perSecond`, and the lanes of such pools. */
  limited?: { kinds: string[]; lanes: string[] };
  /** Those of them that a `throttle` holds back. Absent before 1.5.0, as is the next field. */
  throttled?: { kinds: string[]; lanes: string[] };
  /** The stored kinds with `repeat`. */
  schedules?: string[];
  /** The code of the error with which its last claim has failed. */
  fault?: string | undefined;
}

interface Row {
  _id: string;
  eventType: string;
}

/** Hears of the outbox rows that this node commits, and of those whose result its relay has stored. */
export interface RowWatcher {
  committed(database: string, row: Row): void;
  finished(database: string, id: string): void;
}

export interface RetryCount {
  /** Messages that this node has sent to a retry queue, less those that came back. */
  waiting: number;
  /** Retries that arrived while it waited for none. */
  fromElsewhere: number;
}

export class Activity {
  readonly workers = new Set<Worker>();
  readonly traffic = new Traffic();
  /** Outbox rows committed, messages received and jobs begun, since the start. */
  steps = 0;
  /** By service. */
  readonly retries = new Map<string, RetryCount>();
  /** Set by `settled()`. */
  rows: RowWatcher | undefined;

  committed(database: string, row: Row): void {
    this.steps++;
    this.rows?.committed(database, row);
  }

  /** @param change 1: one is being sent to a retry queue; -1: one came back, or was not taken */
  countRetry(service: string, change: 1 | -1): void {
    const count = this.retries.get(service) ?? { waiting: 0, fromElsewhere: 0 };
    this.retries.set(service, count);
    if (count.waiting + change < 0) count.fromElsewhere++;
    else count.waiting += change;
  }
}
