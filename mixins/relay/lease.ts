/**
 * Acquires, renews and releases the relay's lease, a lock in MongoDB that expires. Only the relay that holds the lease
 * publishes. The lease document also stores the change stream's resume token, so that a relay can't save a token after
 * losing the lease.
 *
 * MongoDB's clock decides when the lease expires. The holder also keeps an earlier deadline on its monotonic clock, so
 * that it notices the expiry even after its process was suspended.
 */
import type {
  Collection,
  Document,
  MongoClient,
  ResumeToken,
  UpdateFilter,
  UpdateResult,
} from "mongodb";
import { withDeadline } from "../base/mongo/deadline.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { isDuplicateKey } from "../base/util/errors/failure.ts";
import {
  buildAcquireFilter,
  buildAcquireUpdate,
  buildHolderFilter,
  buildRenewUpdate,
  FORGET_TOKEN_UPDATE,
  LEASE_ID,
  type LeaseDoc,
  LeaseLength,
  LONGEST_LEASE_MS,
  LocalLease,
  RELEASE_UPDATE,
  type RelayReport,
} from "./lease-rules.ts";

export interface LeaseOptions {
  client: MongoClient;
  /** The name of the relay's database, such as `app_relay`. */
  database: string;
  /** The id of this relay as a holder of the lease. It is different each time the process starts. */
  holder: string;
  /** The default length of the lease, in milliseconds. */
  leaseMs: number;
}

export class Lease {
  readonly #options: LeaseOptions;
  readonly #collection: Collection<LeaseDoc>;
  readonly #localLease = new LocalLease();
  readonly #length: LeaseLength;
  #documentExists = false;

  constructor(options: LeaseOptions) {
    this.#options = options;
    this.#length = new LeaseLength(options.leaseMs);
    this.#collection = libraryCollection<LeaseDoc>(
      options.client.db(options.database),
      "leases",
    );
  }

  /**
   * The fencing token of this relay's current or last lease. The number increases each time a relay acquires the lease.
   */
  get epoch(): number {
    return this.#localLease.epoch;
  }
  /** Whether this relay holds the lease. It turns false before another relay could take the lease over. */
  get valid(): boolean {
    return this.#localLease.isValid(performance.now());
  }

  /**
   * The length of the current lease in milliseconds. If this relay holds no lease, it is the length of the next lease.
   */
  get ms(): number {
    return this.#length.ms;
  }

  /**
   * Acquires the lease if it is free, has expired, or is already held by this relay.
   * @returns the change stream's saved resume token, or false if another relay holds the lease
   */
  async acquire(): Promise<{ token: ResumeToken | undefined } | false> {
    const { holder } = this.#options;
    await this.#ensureDocument();
    const requestedAt = performance.now();
    // Wait up to the longest lease duration, so that even a slow MongoDB can grant a lease. With a short timeout, the
    // relay might never get one, because the duration grows only after a granted lease has expired.
    const doc = await withDeadline(Math.max(this.ms, LONGEST_LEASE_MS), (deadline) =>
      this.#collection.findOneAndUpdate(
        buildAcquireFilter(holder),
        buildAcquireUpdate(holder, this.ms),
        {
          returnDocument: "after",
          ...deadline,
        },
      ),
    );
    if (!doc) return false;
    this.#length.onTermStart(requestedAt);
    this.#localLease.onAcquired(doc.epoch, requestedAt, this.ms);
    return { token: doc.token };
  }

  /**
   * Creates the lease document if it is missing. `acquire` can't do that with an upsert, because an upsert's filter
   * can't use MongoDB's clock.
   */
  async #ensureDocument(): Promise<void> {
    if (this.#documentExists) return;
    const unheldLease = { holder: "", epoch: 0, expiresAt: new Date(0) };
    await withDeadline(this.ms, (deadline) =>
      this.#collection.updateOne(
        { _id: LEASE_ID },
        { $setOnInsert: unheldLease },
        { upsert: true, ...deadline },
      ),
    ).catch((error: unknown) => {
      if (!isDuplicateKey(error)) throw error;
    });
    this.#documentExists = true;
  }

  /**
   * Renews the lease, and saves the change stream's resume token if one is given.
   * @returns false if another relay has acquired the lease
   */
  async renew(token: ResumeToken | undefined, report?: RelayReport): Promise<boolean> {
    const requestedAt = performance.now();
    const { matchedCount } = await this.#updateIfHolder(
      buildRenewUpdate(this.ms, token, report),
    );
    if (matchedCount === 1)
      this.#localLease.onRenewed(requestedAt, performance.now(), this.ms);
    else this.#localLease.onLost();
    return matchedCount === 1;
  }

  /** Deletes the saved resume token. Call it when the change stream can't resume from that token. */
  async forgetToken(): Promise<void> {
    await this.#updateIfHolder(FORGET_TOKEN_UPDATE);
  }

  /** Releases the lease, so that the next relay does not have to wait until it expires. */
  async release(): Promise<void> {
    this.#length.onTermEnd(performance.now(), !this.valid);
    this.#localLease.onLost();
    await this.#updateIfHolder(RELEASE_UPDATE);
  }

  #updateIfHolder(update: UpdateFilter<LeaseDoc> | Document[]): Promise<UpdateResult> {
    const filter = buildHolderFilter(this.#options.holder, this.epoch);
    return withDeadline(this.ms, (deadline) =>
      this.#collection.updateOne(filter, update, deadline),
    );
  }

  /** Reads the lease document without its resume token, to show operators which relay is publishing. */
  async read(): Promise<Omit<LeaseDoc, "_id" | "token"> | null> {
    return this.#collection.findOne({ _id: LEASE_ID }, { projection: { token: 0 } });
  }
}
