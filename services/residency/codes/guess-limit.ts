/**
 * Limits attempts to guess the codes with which residents join a unit. An attempt is recorded before the code is
 * checked, so that concurrent attempts can't exceed the limit, and is deleted unless the code was wrong. There is a
 * limit per IP address as well as per user, because an attacker can create many accounts.
 */
import type { Db } from "mongodb";
import { earlier, newId } from "#backbone/basics";
import { CodeInvalidError, TooManyCodesError } from "../errors.ts";
import type { CodeAttemptDoc } from "../model.ts";
import { CODE_ATTEMPTS_WINDOW_S, codeAttempts } from "../repository.ts";

const MAX_WRONG_PER_USER = 10;
/** The limit for one IP address is higher than for one user, because a whole building may share an IP address. */
const MAX_WRONG_PER_IP = 60;

export interface AttemptSource {
  userId: string;
  /** The client's IP address, or an empty string for internal calls. */
  ip: string;
}

/**
 * Records an attempt to use a code, and returns the attempt's id.
 * @throws TooManyCodesError if the user or the IP address has made too many wrong attempts
 */
async function recordAttempt(
  db: Db,
  { userId, ip }: AttemptSource,
  now: Date,
): Promise<string> {
  const attempt: CodeAttemptDoc = {
    _id: newId(),
    userId,
    ...(ip !== "" && { ip }),
    at: now,
  };
  const attempts = codeAttempts(db);
  await attempts.insertOne(attempt);
  const inWindow = { $gt: earlier(now, CODE_ATTEMPTS_WINDOW_S * 1000) };
  const [userCount, ipCount] = await Promise.all([
    attempts.countDocuments({ userId, at: inWindow }),
    ip === "" ? 0 : attempts.countDocuments({ ip, at: inWindow }),
  ]);
  if (userCount <= MAX_WRONG_PER_USER && ipCount <= MAX_WRONG_PER_IP) return attempt._id;
  // A rejected attempt is deleted again. Otherwise somebody who keeps trying would stay blocked for ever.
  await attempts.deleteOne({ _id: attempt._id });
  throw new TooManyCodesError(CODE_ATTEMPTS_WINDOW_S);
}

/**
 * Runs `useCode` unless there were too many wrong codes recently. The attempt counts as wrong only if `useCode` throws
 * CodeInvalidError.
 * @throws TooManyCodesError, and the errors of `useCode`
 */
export async function withGuessLimit<R>(
  db: Db,
  source: AttemptSource,
  now: Date,
  useCode: () => Promise<R>,
): Promise<R> {
  const attemptId = await recordAttempt(db, source, now);
  let isWrong = false;
  try {
    return await useCode();
  } catch (error) {
    isWrong = error instanceof CodeInvalidError;
    throw error;
  } finally {
    if (!isWrong) await codeAttempts(db).deleteOne({ _id: attemptId });
  }
}
