/**
 * The rules of the relay's lease, a lock in MongoDB that expires unless it is renewed. Only the relay that holds the
 * lease publishes. The filters and updates in this file decide who gets the lease. The holder also keeps an earlier
 * deadline on its own monotonic clock.
 */
import type { ResumeToken } from "mongodb";

/** The state of the publishing relay. It is stored in the lease document, so that operators can read it from any node. */
export interface RelayReport {
  stalled: boolean;
  oldestWaitingSeconds: number;
  /** The routing keys of the rows that are waiting for a retry because a queue has rejected them. */
  refusedKeys?: string[];
  /** Why the change stream does not work. Until it works again, the relay finds new rows by searching the outboxes. */
  streamFault?: string | undefined;
}

export interface LeaseDoc {
  _id: string;
  holder: string;
  /** A fencing token. It increases each time the lease is acquired, so that a former holder's writes no longer match. */
  epoch: number;
  expiresAt: Date;
  token?: ResumeToken;
  /** The state that the holder reported when it last renewed the lease. */
  report?: RelayReport;
}

export const LEASE_ID = "relay";

/** No lease lasts this long. If a lease expires this far in the future, MongoDB's clock must have been set back. */
const IMPLAUSIBLE_EXPIRY_MS = 120_000;

/**
 * Builds a filter that matches the lease if `holder` may acquire it: `holder` already has it, or it has expired by
 * MongoDB's clock. The filter also matches if the expiry is implausibly far ahead. The clock has then been set back,
 * and a running holder would have corrected the expiry with its next renewal.
 */
export const buildAcquireFilter = (holder: string) => ({
  _id: LEASE_ID,
  $or: [
    { holder },
    { $expr: { $lte: ["$expiresAt", "$$NOW"] } },
    { $expr: { $lte: [{ $add: ["$$NOW", IMPLAUSIBLE_EXPIRY_MS] }, "$expiresAt"] } },
  ],
});

export const buildAcquireUpdate = (holder: string, leaseMs: number) => [
  {
    $set: {
      holder: { $literal: holder },
      epoch: { $add: ["$epoch", 1] },
      expiresAt: { $add: ["$$NOW", leaseMs] },
    },
  },
];

/**
 * Builds a filter that matches the lease only if nobody has acquired it since `epoch`, so that a former holder's writes
 * have no effect.
 */
export const buildHolderFilter = (holder: string, epoch: number) => ({
  _id: LEASE_ID,
  holder,
  epoch,
});

/**
 * Builds the update that extends the lease. It also saves the change stream's resume token, so that only the lease's
 * holder can save one.
 */
export const buildRenewUpdate = (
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

export const FORGET_TOKEN_UPDATE = { $unset: { token: "" as const } };
export const RELEASE_UPDATE = [{ $set: { expiresAt: "$$NOW" } }];

/**
 * The duration of a lease doubles whenever a lease expires without being renewed, but only up to this limit. A longer
 * lease would delay the takeover from a crashed relay too much.
 */
export const LONGEST_LEASE_MS = 30_000;
/** If a relay has held the lease for this long, the earlier doublings of the lease's duration are undone. */
const STABLE_TERM_MS = 60_000;

/**
 * Chooses the duration of the relay's next lease (its expiring lock), and doubles it whenever a lease has expired. On
 * an overloaded machine, renewals come too late. After each expiry, the relay must reopen the change stream, so with
 * short leases it might never get to publish anything.
 */
export class LeaseLength {
  readonly #defaultMs: number;
  #ms: number;
  #termStartedAt = 0;

  constructor(defaultMs: number) {
    this.#defaultMs = defaultMs;
    this.#ms = defaultMs;
  }

  get ms(): number {
    return this.#ms;
  }
  onTermStart(now: number): void {
    this.#termStartedAt = now;
  }
  /**
   * Adjusts the length of the next lease when this relay stops being the holder.
   * @param hasExpired true if the lease was not renewed in time
   */
  onTermEnd(now: number, hasExpired: boolean): void {
    if (now - this.#termStartedAt >= STABLE_TERM_MS) this.#ms = this.#defaultMs;
    if (hasExpired)
      this.#ms = Math.min(2 * this.#ms, Math.max(this.#defaultMs, LONGEST_LEASE_MS));
  }
}

/** Tracks in memory until when this process holds the lease. All times are milliseconds on the monotonic clock. */
export class LocalLease {
  #epoch = 0;
  #validUntil = 0;

  get epoch(): number {
    return this.#epoch;
  }
  /**
   * Records that the lease was acquired.
   * @param requestedAt when the request was sent. MongoDB starts counting later, so the local deadline comes before
   * MongoDB's.
   */
  onAcquired(epoch: number, requestedAt: number, leaseMs: number): void {
    this.#epoch = epoch;
    this.#validUntil = requestedAt + leaseMs;
  }
  /**
   * Extends the local deadline after a renewal. An expired lease stays expired, because parts of the relay may already
   * have stopped. The deadline never moves back, because responses can arrive out of order.
   * @param now when MongoDB's response arrived
   */
  onRenewed(requestedAt: number, now: number, leaseMs: number): void {
    if (this.isValid(now))
      this.#validUntil = Math.max(this.#validUntil, requestedAt + leaseMs);
  }
  onLost(): void {
    this.#validUntil = 0;
  }
  /**
   * Returns whether the lease is still held. This turns false before the lease expires in MongoDB, so two relays never
   * both act as the holder.
   */
  isValid(now: number): boolean {
    return now < this.#validUntil;
  }
}
