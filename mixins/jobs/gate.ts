/**
 * A rate limit shared by all nodes. Callers reserve the next free slot in a MongoDB document, based on the server's
 * clock. Providers count requests per account, not per process.
 */
import type { Collection, Db } from "mongodb";
import { libraryCollection } from "../mongo/library-collection.ts";
import { isDuplicateKey } from "../util/errors/failure.ts";

export const RATE_LIMITS = "backbone.rate_limits";

export interface Turn {
  /** false: the wait would be longer than a job's lease permits. */
  granted: boolean;
  /** Milliseconds until the slot, or until the next request makes sense. */
  inMs: number;
}

export interface Gate {
  take(): Promise<Turn>;
  pause?(ms: number): Promise<void>;
  /** Whether a pause holds now. A job asks after waiting for its slot, which may be older than the pause. */
  isPaused?(): Promise<boolean>;
  /** As far as this node knows, a pause holds or has only just ended. */
  readonly wasPaused?: boolean;
}

interface GateDoc {
  _id: string;
  /** The next free slot. */
  next: Date;
  /** Server time of the last change. */
  at: Date;
  /** Whether the last request got a slot. */
  taken?: boolean;
  /** The end of the latest pause. */
  pausedUntil?: Date;
}

/** Maximum wait for a slot; well below the lease of a job. */
export const MAX_HOLD_MS = 10_000;

const WENT_BACK = { $lt: [{ $add: ["$$NOW", MAX_HOLD_MS] }, "$at"] };
/** The next free slot. One from before the server's clock went back does not count. */
const FREE = { $cond: [WENT_BACK, "$$NOW", { $max: ["$next", "$$NOW"] }] };
const PAUSED_UNTIL = { $cond: [WENT_BACK, "$$REMOVE", "$pausedUntil"] };
/** A timer may fire this many milliseconds early, which must not cost the first slot after a pause. */
const EARLY_MS = 5;

export class RateGate implements Gate {
  readonly #gates: Collection<GateDoc>;
  readonly #name: string;
  readonly #intervalMs: number;
  /** By `performance.now()`. */
  #pausedUntil = Number.NEGATIVE_INFINITY;

  /** @param perSecond 0 or Infinity: no limit, only pauses */
  constructor(db: Db, name: string, perSecond: number, collection = "gates") {
    this.#gates = libraryCollection<GateDoc>(db, collection);
    this.#name = name;
    // Dates count whole milliseconds, and rounding down would exceed the limit.
    this.#intervalMs = perSecond === 0 ? 0 : Math.ceil(1_000 / perSecond);
  }

  async take(): Promise<Turn> {
    const taken = { $lte: [FREE, { $add: ["$$NOW", MAX_HOLD_MS] }] };
    const next = { $cond: [taken, { $add: [FREE, this.#intervalMs] }, "$next"] };
    const doc = await this.#change({ next, taken, pausedUntil: PAUSED_UNTIL });
    const granted = doc.taken === true;
    const slot = doc.next.getTime() - (granted ? this.#intervalMs : 0);
    return { granted, inMs: Math.max(0, slot - doc.at.getTime()) };
  }

  /** The provider has requested a pause, which applies to all nodes. */
  async pause(ms: number): Promise<void> {
    const end = { $add: ["$$NOW", ms] };
    await this.#change({
      next: { $max: [FREE, end] },
      pausedUntil: { $max: [PAUSED_UNTIL, end] },
    });
  }

  async isPaused(): Promise<boolean> {
    const $expr = { $gt: ["$pausedUntil", { $add: ["$$NOW", EARLY_MS] }] };
    const options = { readConcern: { level: "local" } } as const;
    return (await this.#gates.findOne({ _id: this.#name, $expr }, options)) !== null;
  }

  get wasPaused(): boolean {
    return performance.now() < this.#pausedUntil + MAX_HOLD_MS;
  }

  async #change(fields: Partial<Record<keyof GateDoc, object>>): Promise<GateDoc> {
    const change = () =>
      this.#gates.findOneAndUpdate(
        { _id: this.#name },
        [{ $set: { ...fields, at: "$$NOW" } }],
        {
          upsert: true,
          returnDocument: "after",
          // If a failover loses a slot, it is used twice, which is harmless. So there is no need to wait for a
          // majority.
          writeConcern: { w: 1 },
        },
      );
    const doc = (await change().catch((error: unknown) => {
      // Two callers have created the document at the same time.
      if (isDuplicateKey(error)) return change();
      throw error;
    })) as GateDoc;
    this.#pausedUntil = performance.now() + Number(doc.pausedUntil ?? 0) - Number(doc.at);
    return doc;
  }
}
