/**
 * Manages the Ed25519 keys that sign tokens, and the secret from which refresh tokens are derived. They are stored in
 * MongoDB, so that all nodes share them. The newest key signs, unless JWT_PRIVATE_KEY is set. After a rotation, the old
 * key stays valid for 25 hours unless it is revoked. That is longer than any signed token lives.
 * If SECRETS_KEY is set, new keys are stored encrypted with it, so that a backup is not enough to sign tokens.
 */
import {
  createHash,
  createHmac,
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  type KeyObject,
  randomBytes,
  type webcrypto,
} from "node:crypto";
import type { Collection, Db } from "mongodb";
import type { Logger } from "#backbone";
import { isDuplicateKey } from "#backbone/support";
import type { SecretCipher } from "../second-factor/sealer.ts";

interface KeyDoc {
  /** The key id, or "active" for the first key that was ever created. That first document also holds `refreshSecret`. */
  _id: string;
  /** The private key as a PKCS#8 PEM. */
  privateKey: string;
  /** Set if `privateKey` is encrypted with SECRETS_KEY. */
  isSealed?: true;
  /**
   * The secret from which refresh tokens and the tokens in links are derived, in base64. Only the first key's document
   * has it.
   */
  refreshSecret?: string;
  createdAt: Date;
  revokedAt?: Date;
}

export interface SigningKey {
  /** The key id, which the header of every token contains. */
  kid: string;
  privateKey: KeyObject;
  publicKey: KeyObject;
  createdAt: Date;
}

export interface Sealing {
  /** Encrypts with SECRETS_KEY. It is undefined if that setting is missing. */
  cipher: SecretCipher | undefined;
  logger: Logger;
}

const FIRST_KEY_ID = "active";
/** How long a signing key stays valid after a newer key was created. */
const KEY_OVERLAP_MS = 25 * 3600 * 1000;
/** A token with an unknown key id makes the node reload the keys. This is the minimum time between such reloads. */
const MIN_RELOAD_INTERVAL_MS = 1_000;

/**
 * Returns the keys that are valid at `now`: the newest key, and keys that were replaced only recently. `keys` must be
 * sorted oldest first.
 */
const filterValidKeys = <K extends { createdAt: Date }>(
  keys: readonly K[],
  now: Date,
): K[] =>
  keys.filter((_, index) => {
    const next = keys[index + 1];
    return (
      next === undefined || now.getTime() - next.createdAt.getTime() < KEY_OVERLAP_MS
    );
  });

export class Keyring {
  readonly #collection: Collection<KeyDoc>;
  readonly #configuredKey: SigningKey | undefined;
  readonly #sealing: Sealing | undefined;
  #keys: SigningKey[] = [];
  #refreshSecret = Buffer.alloc(0);
  #reloadedAt = 0;
  /** Reloads are numbered, so that a slow reload can't overwrite the result of a later one. */
  #lastStartedReload = 0;
  #lastAppliedReload = 0;

  private constructor(
    collection: Collection<KeyDoc>,
    configuredPem: string,
    sealing?: Sealing,
  ) {
    this.#collection = collection;
    this.#sealing = sealing;
    // A key from the settings becomes the signing key. A replaced key normally stays valid for 25 hours after its
    // successor was created. This key gets the creation time 1970, so the last stored key, which it replaces, is
    // invalid at once.
    if (configuredPem)
      this.#configuredKey = parseSigningKey(
        Buffer.from(configuredPem, "base64").toString(),
        new Date(0),
      );
  }

  /**
   * Loads the keys from the database, and creates a key if there is none that this node can read.
   * @param configuredPem the private key from the settings (PEM in base64), or an empty string
   */
  static async load(db: Db, configuredPem: string, sealing?: Sealing): Promise<Keyring> {
    const keyring = new Keyring(
      db.collection<KeyDoc>("signing_keys"),
      configuredPem,
      sealing,
    );
    await keyring.reload();
    if (keyring.#keys.length === 0) {
      sealing?.logger.warn(
        "The stored signing key was encrypted with another SECRETS_KEY, so a new key is created. Links in earlier e-mails stop working.",
      );
      await keyring.rotate(new Date(), false);
    }
    return keyring;
  }

  get signingKey(): SigningKey {
    return this.#keys.at(-1) as SigningKey;
  }

  /** Returns the public keys that are currently valid, for a JSON Web Key Set (RFC 7517). */
  jwks(now: Date): webcrypto.JsonWebKey[] {
    return filterValidKeys(this.#keys, now).map(({ kid, publicKey }) => ({
      ...publicKey.export({ format: "jwk" }),
      kid,
      alg: "EdDSA",
      use: "sig",
    }));
  }

  /**
   * Returns the public key with this id. An unknown id causes a reload, because another node may have created the key.
   * @returns undefined if the key is unknown, too old or revoked
   */
  async findPublicKey(kid: string, now: Date): Promise<KeyObject | undefined> {
    const find = () =>
      filterValidKeys(this.#keys, now).find((key) => key.kid === kid)?.publicKey;
    const publicKey = find();
    if (publicKey || performance.now() - this.#reloadedAt < MIN_RELOAD_INTERVAL_MS)
      return publicKey;
    await this.reload();
    return find();
  }

  /**
   * Derives the next refresh token from the current one with an HMAC. A retried refresh therefore gets the same token
   * again, although only hashes of tokens are stored.
   */
  deriveNextRefreshToken(refreshToken: string): string {
    const sessionPart = refreshToken.slice(0, refreshToken.indexOf("."));
    return `${sessionPart}.${createHmac("sha256", this.#refreshSecret).update(refreshToken).digest("base64url")}`;
  }

  /**
   * Returns an HMAC of the purpose and the id, which proves that this server created a link. The value is computed and
   * not stored, so an e-mail that is sent again contains the same link.
   */
  computeHmac(purpose: string, id: string): string {
    return createHmac("sha256", this.#refreshSecret)
      .update(`${purpose}:${id}`)
      .digest("base64url");
  }

  /**
   * Creates and stores a new signing key. If JWT_PRIVATE_KEY is set, that key remains the signing key.
   * @param revoke if true, all older stored keys become invalid at once, as is needed after a leak
   */
  async rotate(now: Date, revoke: boolean): Promise<void> {
    const privateKey = newPrivateKey();
    const { kid } = parseSigningKey(privateKey, now);
    await this.#collection.insertOne({ ...this.#seal(kid, privateKey), createdAt: now });
    if (revoke)
      await this.#collection.updateMany(
        { _id: { $ne: kid }, revokedAt: { $exists: false } },
        { $set: { revokedAt: now } },
      );
    await this.reload();
  }

  async reload(): Promise<void> {
    this.#reloadedAt = performance.now();
    const reloadNumber = ++this.#lastStartedReload;
    let docs = await this.#read();
    if (!docs.some(({ _id }) => _id === FIRST_KEY_ID)) {
      await this.#createFirstKey();
      docs = await this.#read();
    }
    // Discards the result if a later reload has finished first, because the older result could bring back a revoked
    // key.
    if (reloadNumber < this.#lastAppliedReload) return;
    this.#lastAppliedReload = reloadNumber;
    const storedKeys = docs
      .filter(({ revokedAt }) => !revokedAt)
      .map((doc) => this.#open(doc));
    // The keys before an unreadable key are dropped too. It has replaced them, so they must not become valid again.
    const keys = [
      ...storedKeys.slice(storedKeys.lastIndexOf(undefined) + 1),
      this.#configuredKey,
    ].filter((key) => key !== undefined);
    // While SECRETS_KEY is being replaced, a node with the old value can't read the newest key, and keeps its own.
    if (keys.length > 0) this.#keys = keys;
    this.#refreshSecret = Buffer.from(
      docs.find(({ _id }) => _id === FIRST_KEY_ID)?.refreshSecret ?? "",
      "base64",
    );
  }

  #seal(_id: string, pem: string): Pick<KeyDoc, "_id" | "privateKey" | "isSealed"> {
    const cipher = this.#sealing?.cipher;
    return cipher
      ? { _id, privateKey: cipher.encrypt(pem, _id), isSealed: true }
      : { _id, privateKey: pem };
  }

  /** Returns undefined if the key was encrypted with another SECRETS_KEY than this node has. */
  #open({ _id, privateKey, isSealed, createdAt }: KeyDoc): SigningKey | undefined {
    if (!isSealed) return parseSigningKey(privateKey, createdAt);
    try {
      const pem = this.#sealing?.cipher?.decrypt(privateKey, _id);
      return pem ? parseSigningKey(pem, createdAt) : undefined;
    } catch {
      return undefined;
    }
  }

  #read(): Promise<KeyDoc[]> {
    return this.#collection.find().sort({ createdAt: 1, _id: 1 }).toArray();
  }

  /**
   * Creates the first key. Its id is fixed, so if several nodes start at once, only one insert succeeds and all nodes
   * use that key.
   */
  async #createFirstKey(): Promise<void> {
    const refreshSecret = randomBytes(32).toString("base64");
    try {
      await this.#collection.insertOne({
        ...this.#seal(FIRST_KEY_ID, newPrivateKey()),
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

function parseSigningKey(pem: string, createdAt: Date): SigningKey {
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
