/**
 * The relay's lease with its fencing epoch. The same document contains the resume token, so nobody can save one after
 * losing the lease. The server's clock decides when it expires. The holder has its own, earlier deadline on the
 * monotonic clock, which also works after the process was suspended.
 */
import type {
  Collection,
  Document,
  MongoClient,
  ResumeToken,
  UpdateFilter,
  UpdateResult,
} from "mongodb";
import { withDeadline } from "../mongo/deadline.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { isDuplicateKey } from "../util/errors/failure.ts";
import {
  FORGOTTEN_TOKEN,
  grantable,
  granted,
  heldBy,
  LEASE_ID,
  type LeaseDoc,
  LeaseLength,
  LONGEST_LEASE_MS,
  RELEASED,
  type RelayReport,
  renewed,
  Tenancy,
} from "./lease-rules.ts";

export interface LeaseOptions {
  client: MongoClient;
  /** The relay's database, `{prefix}_relay`. */
  database: string;
  /** Unique per process start. */
  holder: string;
  /** Usual length in milliseconds. */
  leaseMs: number;
}

export class Lease {
  readonly #options: LeaseOptions;
  readonly #collection: Collection<LeaseDoc>;
  readonly #tenancy = new Tenancy();
  readonly #length: LeaseLength;
  #exists = false;

  constructor(options: LeaseOptions) {
    this.#options = options;
    this.#length = new LeaseLength(options.leaseMs);
    this.#collection = ownCollection<LeaseDoc>(
      options.client.db(options.database),
      "leases",
    );
  }

  /** Fencing token of the current or last term. */
  get epoch(): number {
    return this.#tenancy.epoch;
  }
  /** Whether this relay holds the lease. It turns false before another relay could take the lease over. */
  get valid(): boolean {
    return this.#tenancy.isValid(performance.now());
  }

  /** Length of the current lease, or of the next one. Milliseconds. */
  get ms(): number {
    return this.#length.ms;
  }

  /** Takes the lease if it is free, expired or ours. @returns the saved resume token, or false */
  async acquire(): Promise<{ token: ResumeToken | undefined } | false> {
    const { holder } = this.#options;
    await this.#ensureDocument();
    const asked = performance.now();
    // The deadline is generous, because a slow server must be able to grant a lease: only its lapse makes the next one longer.
    const doc = await withDeadline(Math.max(this.ms, LONGEST_LEASE_MS), (deadline) =>
      this.#collection.findOneAndUpdate(grantable(holder), granted(holder, this.ms), {
        returnDocument: "after",
        ...deadline,
      }),
    );
    if (!doc) return false;
    this.#length.began(asked);
    this.#tenancy.granted(doc.epoch, asked, this.ms);
    return { token: doc.token };
  }

  /** The document is created first, because an upsert can't use the server's clock. */
  async #ensureDocument(): Promise<void> {
    if (this.#exists) return;
    const nobody = { holder: "", epoch: 0, expiresAt: new Date(0) };
    await withDeadline(this.ms, (deadline) =>
      this.#collection.updateOne(
        { _id: LEASE_ID },
        { $setOnInsert: nobody },
        { upsert: true, ...deadline },
      ),
    ).catch((error: unknown) => {
      if (!isDuplicateKey(error)) throw error;
    });
    this.#exists = true;
  }

  /** Renews the lease and saves the token, if there is one. @returns false if somebody else holds the lease */
  async renew(token: ResumeToken | undefined, report?: RelayReport): Promise<boolean> {
    const asked = performance.now();
    const { matchedCount } = await this.#updateHeld(renewed(this.ms, token, report));
    if (matchedCount === 1) this.#tenancy.renewed(asked, performance.now(), this.ms);
    else this.#tenancy.lost();
    return matchedCount === 1;
  }

  /** Deletes a token from which the stream can't resume. */
  async forgetToken(): Promise<void> {
    await this.#updateHeld(FORGOTTEN_TOKEN);
  }

  /** Ends the term and releases the lease, so that the next relay need not wait for its expiry. */
  async release(): Promise<void> {
    this.#length.ended(performance.now(), !this.valid);
    this.#tenancy.lost();
    await this.#updateHeld(RELEASED);
  }

  #updateHeld(update: UpdateFilter<LeaseDoc> | Document[]): Promise<UpdateResult> {
    const held = heldBy(this.#options.holder, this.epoch);
    return withDeadline(this.ms, (deadline) =>
      this.#collection.updateOne(held, update, deadline),
    );
  }

  /** For operators. */
  async read(): Promise<Omit<LeaseDoc, "_id" | "token"> | null> {
    return this.#collection.findOne({ _id: LEASE_ID }, { projection: { token: 0 } });
  }
}
