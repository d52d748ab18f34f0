/** Tracks the background work of a node, so that the test helper `settled()` can tell when the node is idle. */
import { Traffic } from "./traffic.ts";

/**
 * Something that works in the background: a consumer, a job runner, an archiver of dead letters, or the timer for
 * delayed events.
 */
export interface Worker {
  /** Describes what the worker is doing in this process right now, or returns undefined if it is idle. */
  busy(): string | undefined;
  /**
   * Asks MongoDB or RabbitMQ for work that the worker has not begun yet, and begins it if it can.
   * @returns a description of that work, or undefined if there is none
   */
  waiting(): Promise<string | undefined>;
  /** Immediately begins any work that is only waiting for its batch to fill. */
  hurry?(): void;
  /** Returns when the events that the worker holds for a retry are due, by `backbone.retryClock()`. */
  listRetryTimes?(): number[];
  /** Returns the next due times of the worker's jobs, schedules or delayed events, for the test helper `advance`. */
  findDueTimes?(): Promise<(Date | null | undefined)[]>;
  /** Called when an operator may have paused or resumed this worker, so that it checks the current pauses. */
  followPauses?(): void;
  report?(): WorkerReport;
}

/** The state that a worker adds to its node's heartbeat in MongoDB, from which the health check reads it. */
export type WorkerReport = ConsumerReport | RunnerReport;

export interface ConsumerReport {
  consumer: string;
  /** How long the consumer has held its oldest unacknowledged message. RabbitMQ can't provide this figure. */
  holdsForMs: number;
  /** The number of unacknowledged messages that the consumer holds. */
  held: number;
  /**
   * A count of the consumer's results since it was created, such as handled events, duplicates, failed attempts and
   * postponements. It grows as long as the consumer makes progress.
   */
  results: number;
  /**
   * Whether there is a normal reason for holding messages: a handler is running within its time limit, or an event is
   * waiting for its retry or for its batch to fill.
   */
  isWithinLimits: boolean;
  /** Whether the consumer has paused itself because its database accepts no writes. */
  isPaused: boolean;
  /**
   * Set while the consumer keeps postponing events because of an outage. It has the code of the latest error, and how
   * long this has lasted.
   */
  postponed?: { code: string; forMs: number } | undefined;
}

export interface RunnerReport {
  database: string;
  /** The job types that the runner runs, under the names that are stored in the jobs. */
  kinds: string[];
  lanes: string[];
  /** For each job type, the number of jobs that have ended since the runner started, and when the last one ended. */
  ended: { kind: string; count: number; at: Date }[];
  /** The job types (`kinds`) and the lanes (named queues of jobs) that have a rate limit. */
  limited: { kinds: string[]; lanes: string[] };
  /** The job types and the lanes that are paused, because a job has called `throttle` to slow down for an external service. */
  throttled: { kinds: string[]; lanes: string[] };
  /** The job types that have a schedule (`repeat`). */
  schedules: string[];
  /** The error's code if the runner's last attempt to fetch and lock due jobs in MongoDB has failed. */
  fault?: string | undefined;
}

interface Row {
  _id: string;
  eventType: string;
}

/**
 * Is notified when this node commits an outbox row, and when this node's relay has stored the result of publishing a
 * row.
 */
export interface RowWatcher {
  committed(database: string, row: Row): void;
  finished(database: string, id: string): void;
}

export interface RetryCount {
  /** The number of messages that this node has sent to a retry queue, minus those that have come back. */
  waiting: number;
  /**
   * The number of messages that came back from a retry queue while this node was waiting for none, for example because
   * another node had sent them there.
   */
  fromElsewhere: number;
}

export class Activity {
  readonly workers = new Set<Worker>();
  readonly traffic = new Traffic();
  /**
   * The number of outbox rows committed, messages received and jobs begun so far. If it doesn't change, no new work has
   * started.
   */
  steps = 0;
  /** The counts of messages in retry queues, by service. */
  readonly retries = new Map<string, RetryCount>();
  /** The listener for this node's outbox rows. The test helper `settled()` sets it. */
  rows: RowWatcher | undefined;

  committed(database: string, row: Row): void {
    this.steps++;
    this.rows?.committed(database, row);
  }

  /**
   * Updates the number of a service's messages that are in retry queues.
   * @param change 1 if a message is being sent to a retry queue, and -1 if one has come back or could not be sent
   */
  countRetry(service: string, change: 1 | -1): void {
    const count = this.retries.get(service) ?? { waiting: 0, fromElsewhere: 0 };
    this.retries.set(service, count);
    if (count.waiting + change < 0) count.fromElsewhere++;
    else count.waiting += change;
  }
}
