/**
 * The service's secrets: Ed25519 keys for tokens, and a key for deriving refresh tokens. They are stored in iam's
 * database, so that all nodes share them. The newest key signs. Older ones remain valid for a day, which is longer than
 * any token, unless they were revoked.
 */
import {
  createHash,
  createHmac,
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  type JsonWebKey,
  type KeyObject,
  randomBytes,
} from "node:crypto";
import type { Collection, Db } from "mongodb";
import { isDuplicateKey } from "#backbone/support";

interface KeyDoc {
  /** `active` for the first key, which also contains the refresh secret; otherwise the key id. */
  _id: string;
  /** PKCS#8 PEM. */
  privateKey: string;
  /** base64 */
  refreshSecret?: string;
  createdAt: Date;
  revokedAt?: Date;
}

export interface SigningKey {
  /** Key id in the header of every token. */
  kid: string;
  privateKey: KeyObject;
  publicKey: KeyObject;
  createdAt: Date;
}

const FIRST = "active";
/** How long a key remains valid after a newer one was created, in milliseconds. */
const OVERLAP_MS = 25 * 3600 * 1000;
/** A token with an unknown key makes a node reload the keys, but no more often than this. Milliseconds. */
const RELOAD_MS = 1_000;

/** The keys valid at `now`, oldest first. The last one signs. */
const validKeys = <K extends { createdAt: Date }>(keys: readonly K[], now: Date): K[] =>
  keys.filter((_, index) => {
    const next = keys[index + 1];
    return next === undefined || now.getTime() - next.createdAt.getTime() < OVERLAP_MS;
  });

export class Keyring {
  readonly #collection: Collection<KeyDoc>;
  readonly #configured: SigningKey | undefined;
  #keys: SigningKey[] = [];
  #refreshSecret = Buffer.alloc(0);
  #readAt = 0;
  /** Number of started reloads, and of the latest one applied. */
  #begun = 0;
  #applied = 0;

  private constructor(collection: Collection<KeyDoc>, configured: string) {
    this.#collection = collection;
    // A configured key replaces the stored ones, which become invalid.
    if (configured)
      this.#configured = signingKey(
        Buffer.from(configured, "base64").toString(),
        new Date(0),
      );
  }

  /** @param configured private key from the settings (PEM in base64), or an empty string */
  static async load(db: Db, configured: string): Promise<Keyring> {
    const keyring = new Keyring(db.collection<KeyDoc>("signing_keys"), configured);
    await keyring.reload();
    return keyring;
  }

  get signing(): SigningKey {
    return this.#keys.at(-1) as SigningKey;
  }

  /** The currently valid keys as a JSON Web Key Set (RFC 7517). */
  jwks(now: Date): JsonWebKey[] {
    return validKeys(this.#keys, now).map(({ kid, publicKey }) => ({
      ...publicKey.export({ format: "jwk" }),
      kid,
      alg: "EdDSA",
      use: "sig",
    }));
  }

  /** @returns undefined if the key is unknown, too old or revoked */
  async verifying(kid: string, now: Date): Promise<KeyObject | undefined> {
    const find = () =>
      validKeys(this.#keys, now).find((key) => key.kid === kid)?.publicKey;
    const known = find();
    if (known || performance.now() - this.#readAt < RELOAD_MS) return known;
    await this.reload();
    return find();
  }

  /**
   * Derives the successor of a refresh token. A repeated refresh gets the same one, and no token is stored in plain
   * text.
   */
  successor(refreshToken: string): string {
    const sessionPart = refreshToken.slice(0, refreshToken.indexOf("."));
    return `${sessionPart}.${createHmac("sha256", this.#refreshSecret).update(refreshToken).digest("base64url")}`;
  }

  /**
   * Proves that a link was created here. It is derived instead of stored, so a repeated e-mail contains the same link.
   */
  proofOf(purpose: string, id: string): string {
    return createHmac("sha256", this.#refreshSecret)
      .update(`${purpose}:${id}`)
      .digest("base64url");
  }

  /** @param revoke invalidates all older keys, for use after a leak */
  async rotate(now: Date, revoke: boolean): Promise<void> {
    const privateKey = newPrivateKey();
    const { kid } = signingKey(privateKey, now);
    await this.#collection.insertOne({ _id: kid, privateKey, createdAt: now });
    if (revoke)
      await this.#collection.updateMany(
        { _id: { $ne: kid }, revokedAt: { $exists: false } },
        { $set: { revokedAt: now } },
      );
    await this.reload();
  }

  async reload(): Promise<void> {
    this.#readAt = performance.now();
    const turn = ++this.#begun;
    let docs = await this.#read();
    if (!docs.some(({ _id }) => _id === FIRST)) {
      await this.#makeFirst();
      docs = await this.#read();
    }
    // A reload that started before a revocation would restore the revoked key.
    if (turn < this.#applied) return;
    this.#applied = turn;
    const stored = docs
      .filter(({ revokedAt }) => !revokedAt)
      .map((doc) => signingKey(doc.privateKey, doc.createdAt));
    this.#keys = this.#configured ? [...stored, this.#configured] : stored;
    this.#refreshSecret = Buffer.from(
      docs.find(({ _id }) => _id === FIRST)?.refreshSecret ?? "",
      "base64",
    );
  }

  #read(): Promise<KeyDoc[]> {
    return this.#collection.find().sort({ createdAt: 1, _id: 1 }).toArray();
  }

  /** Several nodes that start at once end up with the same keys. */
  async #makeFirst(): Promise<void> {
    const refreshSecret = randomBytes(32).toString("base64");
    try {
      await this.#collection.insertOne({
        _id: FIRST,
        privateKey: newPrivateKey(),
        refreshSecret,
        createdAt: new Date(),
      });
    } catch (error) {
      if (!isDuplicateKey(error)) throw error;
    }
  }
}

const newPrivateKey = (): string =>
  generateKeyPairSync("ed25519")
    .privateKey.export({ format: "pem", type: "pkcs8" })
    .toString();

function signingKey(pem: string, createdAt: Date): SigningKey {
  const privateKey = createPrivateKey(pem);
  const publicKey = createPublicKey(privateKey);
  const spki = publicKey.export({ format: "der", type: "spki" });
  return {
    kid: createHash("sha256").update(spki).digest("base64url").slice(0, 16),
    privateKey,
    publicKey,
    createdAt,
  };
}
