/**
 * Encrypts secrets that must remain readable (AES-256-GCM). The key comes from the setting SECRETS_KEY, so a copy of
 * the database is not sufficient. Without the setting, it is derived from a secret in the database.
 */
import { createCipheriv, createDecipheriv, hkdfSync, randomBytes } from "node:crypto";

const CIPHER = "aes-256-gcm";
const IV_BYTES = 12;
const TAG_BYTES = 16;

export class Sealer {
  readonly #key: Buffer;
  /** @param secret of any length */
  constructor(secret: Buffer) {
    this.#key = Buffer.from(
      hkdfSync("sha256", secret, "", "residents: sealed secrets", 32),
    );
  }

  /** @param owner binds the secret to this account */
  seal(text: string, owner: string): string {
    const iv = randomBytes(IV_BYTES);
    const cipher = createCipheriv(CIPHER, this.#key, iv).setAAD(Buffer.from(owner));
    const sealed = Buffer.concat([cipher.update(text, "utf8"), cipher.final()]);
    return Buffer.concat([iv, cipher.getAuthTag(), sealed]).toString("base64url");
  }

  /** @throws Error if the key or owner is different, or the text was modified */
  open(text: string, owner: string): string {
    const bytes = Buffer.from(text, "base64url");
    const decipher = createDecipheriv(CIPHER, this.#key, bytes.subarray(0, IV_BYTES))
      .setAAD(Buffer.from(owner))
      .setAuthTag(bytes.subarray(IV_BYTES, IV_BYTES + TAG_BYTES));
    return Buffer.concat([
      decipher.update(bytes.subarray(IV_BYTES + TAG_BYTES)),
      decipher.final(),
    ]).toString("utf8");
  }
}
