/**
 * Hashes passwords with argon2id, using the parameters that OWASP recommends: 19 MiB of memory, 2 iterations,
 * parallelism 1.
 */
import { createHash, randomBytes } from "node:crypto";
import { hash, verify } from "@node-rs/argon2";
import pLimit from "p-limit";
import { normalisePassword } from "#shared/formats/password";

const OPTIONS = { memoryCost: 19_456, timeCost: 2, parallelism: 1 };

/**
 * The size of libuv's thread pool. Hashing leaves one thread free, because signing and verifying tokens use the same
 * pool.
 */
const THREAD_POOL_SIZE = Number(process.env.UV_THREADPOOL_SIZE) || 4;
const limitConcurrency = pLimit(Math.max(1, THREAD_POOL_SIZE - 1));

export const hashPassword = (password: string): Promise<string> =>
  limitConcurrency(() => hash(normalisePassword(password), OPTIONS));

/** The start of a hash that stands for "no password". Its salt is "no password here" in base64. */
export const UNUSABLE_PREFIX = "$argon2id$v=19$m=19456,t=2,p=1$bm8gcGFzc3dvcmQgaGVyZQ$";

/**
 * Returns a well-formed hash that no password matches, for an account without a password. A login then takes as long as
 * with any other hash.
 */
export const createUnusableHash = (): string =>
  UNUSABLE_PREFIX + randomBytes(32).toString("base64").replace("=", "");

export const hasPassword = ({ passwordHash }: { passwordHash: string }): boolean =>
  !passwordHash.startsWith(UNUSABLE_PREFIX);

let dummyHash: Promise<string> | undefined;

/**
 * Compares a password with its stored hash. For an unknown user (no hash), it checks a dummy hash, so that the call
 * takes as long as for a wrong password.
 * @returns "outdated" if the password is correct, but an earlier release hashed it without Unicode normalisation; the
 * caller should then hash it again
 */
export async function matchPassword(
  storedHash: string | undefined,
  password: string,
): Promise<"right" | "outdated" | "wrong"> {
  dummyHash ??= hashPassword("nobody has this password");
  const hashToCheck = storedHash ?? (await dummyHash);
  const normalised = normalisePassword(password);
  const isCorrect = await limitConcurrency(() => verify(hashToCheck, normalised));
  const isOutdated =
    !isCorrect &&
    normalised !== password &&
    (await limitConcurrency(() => verify(hashToCheck, password)));
  if (storedHash === undefined) return "wrong";
  return isCorrect ? "right" : isOutdated ? "outdated" : "wrong";
}

export const passwordMatches = async (
  storedHash: string | undefined,
  password: string,
): Promise<boolean> => (await matchPassword(storedHash, password)) !== "wrong";

/**
 * Returns a short digest of a password hash. The digest changes with the password, but reveals nothing about the hash.
 */
export const computeFingerprint = (storedHash: string): string =>
  createHash("sha256").update(storedHash).digest("base64url").slice(0, 22);
