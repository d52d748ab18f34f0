/** Hashes passwords with argon2id and OWASP's parameters: 19 MiB, 2 passes, 1 lane. */
import { createHash } from "node:crypto";
import { hash, verify } from "@node-rs/argon2";
import pLimit from "p-limit";
import { normalisePassword } from "#shared/formats/password";

const OPTIONS = { memoryCost: 19_456, timeCost: 2, parallelism: 1 };

/** Leaves one of libuv's threads free, because signing and verifying tokens needs it too. */
const THREADS = Number(process.env.UV_THREADPOOL_SIZE) || 4;
const inTurn = pLimit(Math.max(1, THREADS - 1));

export const hashPassword = (password: string): Promise<string> =>
  inTurn(() => hash(normalisePassword(password), OPTIONS));

let dummy: Promise<string> | undefined;

/**
 * `outdated`: the password is correct, but was hashed without normalisation by an earlier version, and should be hashed
 * again. Unknown users (`undefined`) take as long as wrong passwords.
 */
export async function matchPassword(
  storedHash: string | undefined,
  password: string,
): Promise<"right" | "outdated" | "wrong"> {
  dummy ??= hashPassword("nobody has this password");
  const stored = storedHash ?? (await dummy);
  const normal = normalisePassword(password);
  const isRight = await inTurn(() => verify(stored, normal));
  const isOutdated =
    !isRight && normal !== password && (await inTurn(() => verify(stored, password)));
  if (storedHash === undefined) return "wrong";
  return isRight ? "right" : isOutdated ? "outdated" : "wrong";
}

export const passwordMatches = async (
  storedHash: string | undefined,
  password: string,
): Promise<boolean> => (await matchPassword(storedHash, password)) !== "wrong";

/** Differs for every stored hash and reveals nothing about it. */
export const fingerprintOf = (storedHash: string): string =>
  createHash("sha256").update(storedHash).digest("base64url").slice(0, 22);
