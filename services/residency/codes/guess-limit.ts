/**
 * Limits attempts to guess codes. An attempt is counted before the check, so simultaneous ones can't exceed the limit;
 * a successful one is removed again. There is also a limit per address, because accounts are free and a code alone
 * identifies its unit.
 */
import type { Db } from "mongodb";
import { earlier, newId } from "#backbone/basics";
import { CodeInvalidError, TooManyCodesError } from "../errors.ts";
import type { CodeAttemptDoc } from "../model.ts";
import { CODE_ATTEMPTS_WINDOW_S, codeAttempts } from "../repository.ts";

const MAX_WRONG = 10;
/** Limit per address, which a whole building may share. */
const MAX_WRONG_FROM_ONE_ADDRESS = 60;

export interface Guesser {
  userId: string;
  /** Empty for internal calls. */
  ip: string;
}

/** @throws TooManyCodesError */
async function count(db: Db, { userId, ip }: Guesser, now: Date): Promise<string> {
  const attempt: CodeAttemptDoc = {
    _id: newId(),
    userId,
    ...(ip !== "" && { ip }),
    at: now,
  };
  const attempts = codeAttempts(db);
  await attempts.insertOne(attempt);
  const at = { $gt: earlier(now, CODE_ATTEMPTS_WINDOW_S * 1000) };
  const [own, fromThere] = await Promise.all([
    attempts.countDocuments({ userId, at }),
    ip === "" ? 0 : attempts.countDocuments({ ip, at }),
  ]);
  if (own <= MAX_WRONG && fromThere <= MAX_WRONG_FROM_ONE_ADDRESS) return attempt._id;
  // A refused attempt does not count. Otherwise the window would never end for somebody who keeps trying.
  await attempts.deleteOne({ _id: attempt._id });
  throw new TooManyCodesError(CODE_ATTEMPTS_WINDOW_S);
}

/** @throws TooManyCodesError, and the errors of `tryIt` */
export async function guessCode<R>(
  db: Db,
  guesser: Guesser,
  now: Date,
  tryIt: () => Promise<R>,
): Promise<R> {
  const attempt = await count(db, guesser, now);
  let isWrong = false;
  try {
    return await tryIt();
  } catch (error) {
    isWrong = error instanceof CodeInvalidError;
    throw error;
  } finally {
    if (!isWrong) await codeAttempts(db).deleteOne({ _id: attempt });
  }
}
