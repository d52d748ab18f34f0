/**
 * A rate limit that all nodes share, because an external provider limits the requests of a whole account. Time is
 * divided into slots, and a job reserves the next free slot in a MongoDB document before it starts. All times come from
 * MongoDB's clock.
 */
import type { Collection, Db } from "mongodb";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { isDuplicateKey } from "../base/util/errors/failure.ts";

export const RATE_LIMITS = "backbone.rate_limits";

export interface SlotReservation {
  /** False if no slot was reserved, because the next free slot is too far in the future. */
  granted: boolean;
  /**
   * The milliseconds until the reserved slot. If none was reserved, the milliseconds until the caller should try again.
   */
  inMs: number;
}

export interface RateLimiter {
  take(): Promise<SlotReservation>;
  pause?(ms: number): Promise<void>;
  /**
   * Returns whether the rate limit is paused now. A job checks this after waiting for its slot, because a pause may
   * have begun since the slot was reserved.
   */
  isPaused?(): Promise<boolean>;
  /** Whether the rate limit is paused, or was paused in the last few seconds, as far as this node knows. */
  readonly wasPaused?: boolean;
}

interface RateLimitDoc {
  _id: string;
  /** The time of the next free slot. */
  next: Date;
  /** The time of the last update, according to MongoDB's clock. */
  at: Date;
  /** Whether the last call of `take()` has reserved a time slot. */
  taken?: boolean;
  /** When the latest pause ends. */
  pausedUntil?: Date;
}

/**
 * The longest that a job may wait for its slot. The job's lease (a lock that expires) is running during the wait, so
 * this is well below the lease's length.
 */
export const MAX_SLOT_WAIT_MS = 10_000;

const CLOCK_WENT_BACK = { $lt: [{ $add: ["$$NOW", MAX_SLOT_WAIT_MS] }, "$at"] };
/**
 * An expression for the time of the next free slot. If MongoDB's clock has been set back, the stored slot is ignored,
 * because it would lie far in the future.
 */
const NEXT_FREE_SLOT = {
  $cond: [CLOCK_WENT_BACK, "$$NOW", { $max: ["$next", "$$NOW"] }],
};
const PAUSED_UNTIL = { $cond: [CLOCK_WENT_BACK, "$$REMOVE", "$pausedUntil"] };
/**
 * A pause counts as over this long before its end. A timer can fire slightly early, and the job with the first slot
 * after a pause would otherwise lose that slot.
 */
const TIMER_TOLERANCE_MS = 5;

export class RateGate implements RateLimiter {
  readonly #rateLimits: Collection<RateLimitDoc>;
  readonly #name: string;
  readonly #intervalMs: number;
  /** When the latest known pause of the rate limit ends, as a time from `performance.now()`. */
  #pausedUntil = Number.NEGATIVE_INFINITY;

  /** @param perSecond the number of slots in a second. With 0 or Infinity there is no limit, but pauses still apply. */
  constructor(db: Db, name: string, perSecond: number, collection = "gates") {
    this.#rateLimits = libraryCollection<RateLimitDoc>(db, collection);
    this.#name = name;
    // Round the interval up, because dates have whole milliseconds, and a shorter interval would exceed the limit.
    this.#intervalMs = perSecond === 0 ? 0 : Math.ceil(1_000 / perSecond);
  }

  async take(): Promise<SlotReservation> {
    const isGranted = { $lte: [NEXT_FREE_SLOT, { $add: ["$$NOW", MAX_SLOT_WAIT_MS] }] };
    const nextSlot = {
      $cond: [isGranted, { $add: [NEXT_FREE_SLOT, this.#intervalMs] }, "$next"],
    };
    const doc = await this.#update({
      next: nextSlot,
      taken: isGranted,
      pausedUntil: PAUSED_UNTIL,
    });
    const granted = doc.taken === true;
    const slotTime = doc.next.getTime() - (granted ? this.#intervalMs : 0);
    return { granted, inMs: Math.max(0, slotTime - doc.at.getTime()) };
  }

  /**
   * Gives out no slot on any node for the next `ms` milliseconds, for example because the provider has sent
   * `Retry-After`.
   */
  async pause(ms: number): Promise<void> {
    const end = { $add: ["$$NOW", ms] };
    await this.#update({
      next: { $max: [NEXT_FREE_SLOT, end] },
      pausedUntil: { $max: [PAUSED_UNTIL, end] },
    });
  }

  async isPaused(): Promise<boolean> {
    const $expr = { $gt: ["$pausedUntil", { $add: ["$$NOW", TIMER_TOLERANCE_MS] }] };
    const options = { readConcern: { level: "local" } } as const;
    return (await this.#rateLimits.findOne({ _id: this.#name, $expr }, options)) !== null;
  }

  get wasPaused(): boolean {
    return performance.now() < this.#pausedUntil + MAX_SLOT_WAIT_MS;
  }

  async #update(
    fields: Partial<Record<keyof RateLimitDoc, object>>,
  ): Promise<RateLimitDoc> {
    const update = () =>
      this.#rateLimits.findOneAndUpdate(
        { _id: this.#name },
        [{ $set: { ...fields, at: "$$NOW" } }],
        {
          upsert: true,
          returnDocument: "after",
          // Don't wait for a majority. If a failover loses this write, one slot is used twice, which is harmless.
          writeConcern: { w: 1 },
        },
      );
    const doc = (await update().catch((error: unknown) => {
      // Another caller has created the document at the same time, so try again to update it.
      if (isDuplicateKey(error)) return update();
      throw error;
    })) as RateLimitDoc;
    this.#pausedUntil = performance.now() + Number(doc.pausedUntil ?? 0) - Number(doc.at);
    return doc;
  }
}

/** Returns those of the named rate limits that are paused, each with the milliseconds until its pause ends. */
export const readPauses = (
  db: Db,
  names: readonly string[],
): Promise<{ _id: string; leftMs: number }[]> =>
  libraryCollection<RateLimitDoc>(db, RATE_LIMITS)
    .find<{ _id: string; leftMs: number }>(
      { _id: { $in: names }, $expr: { $gt: [PAUSED_UNTIL, "$$NOW"] } },
      {
        projection: { leftMs: { $subtract: ["$pausedUntil", "$$NOW"] } },
        readConcern: "local",
      },
    )
    .toArray();
