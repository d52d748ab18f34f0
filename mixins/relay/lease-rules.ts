/**
 * Decides who may hold the lease, with filters and updates for MongoDB. The holder also has its own, earlier deadline,
 * based on its monotonic clock.
 */
import type { ResumeToken } from "mongodb";

/** Stored with the lease, for operators. */
export interface RelayReport {
  stalled: boolean;
  oldestWaitingSeconds: number;
  /** Routing keys of rows that wait because a queue refuses them. */
  refusedKeys?: string[];
  /** Why the change stream does not work. The sweep publishes meanwhile. */
  streamFault?: string | undefined;
}

export interface LeaseDoc {
  _id: string;
  holder: string;
  /** Increased whenever the holder changes. */
  epoch: number;
  expiresAt: Date;
  token?: ResumeToken;
  /** The holder's state at its last renewal. */
  report?: RelayReport;
}

export const LEASE_ID = "relay";

/** This is longer than any lease (`RELAY_LEASE_MS`), so an expiry this far ahead must be wrong. Milliseconds. */
const TOO_LONG_MS = 120_000;

/**
 * Matches if the lease is already ours, or has expired by the server's clock. It also matches if the expiry is too far ahead:
 * that clock has then been set back, and a living holder would have corrected the expiry with its next renewal.
 */
export const grantable = (holder: string) => ({
  _id: LEASE_ID,
  $or: [
    { holder },
    { $expr: { $lte: ["$expiresAt", "$$NOW"] } },
    { $expr: { $lte: [{ $add: ["$$NOW", TOO_LONG_MS] }, "$expiresAt"] } },
  ],
});

export const granted = (holder: string, leaseMs: number) => [
  {
    $set: {
      holder: { $literal: holder },
      epoch: { $add: ["$epoch", 1] },
      expiresAt: { $add: ["$$NOW", leaseMs] },
    },
  },
];

/** Matches only if nobody else has held the lease since, so writes with an older epoch have no effect. */
export const heldBy = (holder: string, epoch: number) => ({
  _id: LEASE_ID,
  holder,
  epoch,
});

/** The resume token is saved with the renewal, so nobody can save one after losing the lease. */
export const renewed = (
  leaseMs: number,
  token: ResumeToken | undefined,
  report?: RelayReport,
) => [
  {
    $set: {
      expiresAt: { $add: ["$$NOW", leaseMs] },
      ...(token !== undefined && { token: { $literal: token } }),
      ...(report !== undefined && { report: { $literal: report } }),
    },
  },
];

export const FORGOTTEN_TOKEN = { $unset: { token: "" as const } };
export const RELEASED = [{ $set: { expiresAt: "$$NOW" } }];

/** A longer lease would delay the takeover from a dead relay too much. Milliseconds. */
export const LONGEST_LEASE_MS = 30_000;
/** After a term of this length, the next lease is as short as usual. Milliseconds. */
const STEADY_MS = 60_000;

/**
 * The length of the next lease. On a machine that is too busy, renewals come too late. Each new term first has to find
 * its position in the change stream, so very short ones would never publish anything. Therefore a lease that has lapsed
 * doubles the next one.
 */
export class LeaseLength {
  readonly #usualMs: number;
  #ms: number;
  #beganAt = 0;

  constructor(usualMs: number) {
    this.#usualMs = usualMs;
    this.#ms = usualMs;
  }

  get ms(): number {
    return this.#ms;
  }
  began(now: number): void {
    this.#beganAt = now;
  }
  /** @param hasLapsed the lease was not renewed in time */
  ended(now: number, hasLapsed: boolean): void {
    if (now - this.#beganAt >= STEADY_MS) this.#ms = this.#usualMs;
    if (hasLapsed)
      this.#ms = Math.min(2 * this.#ms, Math.max(this.#usualMs, LONGEST_LEASE_MS));
  }
}

/** The holder's own view. Times are monotonic milliseconds. */
export class Tenancy {
  #epoch = 0;
  #validUntil = 0;

  get epoch(): number {
    return this.#epoch;
  }
  /** @param asked when the request was sent; the server counts from a later time, so our deadline comes first */
  granted(epoch: number, asked: number, leaseMs: number): void {
    this.#epoch = epoch;
    this.#validUntil = asked + leaseMs;
  }
  /**
   * A lapse is final, because parts of the term may have seen it and stopped. Answers can arrive out of order.
   * @param now when the answer arrived
   */
  renewed(asked: number, now: number, leaseMs: number): void {
    if (this.isValid(now)) this.#validUntil = Math.max(this.#validUntil, asked + leaseMs);
  }
  lost(): void {
    this.#validUntil = 0;
  }
  /** This turns false before the lease expires on the server, so two relays never both believe that they hold it. */
  isValid(now: number): boolean {
    return now < this.#validUntil;
  }
}
