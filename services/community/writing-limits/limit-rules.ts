/**
 * The rules that limit how much a user can write, to prevent floods, repeated texts and spam from new accounts. An
 * error about a rate limit says when the user can write again. Staff have no limits.
 */
import { createHash } from "node:crypto";
import { DAY_MS, MINUTE_MS } from "#backbone/basics";
import {
  FirstDayError,
  SameTextError,
  SilencedError,
  WritingTooFastError,
} from "../errors.ts";
import type { ContentType } from "../model.ts";

/** The log of what one user has written in the last 24 hours. In each entry, `text` is a hash of the text. */
export interface WritingLogDoc {
  /** The author's user id. */
  _id: string;
  written: { type: ContentType; at: Date; text: string }[];
  /** The time of the newest entry. A TTL index deletes the document one day after this time. */
  lastAt?: Date;
}

export interface SilenceDoc {
  /** The id has the form `{buildingId}/{userId}`. */
  _id: string;
  buildingId: string;
  userId: string;
  until: Date;
  reason: string;
  byId: string | null;
  createdAt: Date;
}
export const buildSilenceId = (buildingId: string, userId: string): string =>
  `${buildingId}/${userId}`;

interface RateLimit {
  count: number;
  minutes: number;
}
const RATE_LIMITS: Readonly<Record<ContentType, RateLimit>> = {
  post: { count: 10, minutes: 60 },
  comment: { count: 20, minutes: 10 },
  message: { count: 60, minutes: 10 },
};
/**
 * How many posts and comments an account may write in its first 24 hours, as in the forum software Discourse. Private
 * messages have only the general rate limit.
 */
const FIRST_DAY_LIMITS: Readonly<Partial<Record<ContentType, number>>> = {
  post: 3,
  comment: 10,
};
/**
 * How many times a user may send a text again within 24 hours. Posts and comments may not be repeated. A private
 * message may, because a user may want to send it to several people.
 */
const MAX_REPEATS: Readonly<Record<ContentType, number>> = {
  post: 0,
  comment: 0,
  message: 4,
};
/** Texts with fewer characters than this, such as "Thank you!", may be repeated any number of times. */
const MIN_DUPLICATE_LENGTH = 20;

/**
 * Hashes a text to detect repetitions. Texts that differ only in case or in the amount of white space get the same
 * hash.
 */
const hashText = (text: string): string =>
  createHash("sha256")
    .update(text.toLowerCase().replace(/\s+/g, " ").trim())
    .digest("base64url")
    .slice(0, 22);

/**
 * Returns when an account was created, in milliseconds since the epoch. A user id is a UUIDv7, which begins with this
 * time.
 */
const getRegistrationTime = (userId: string): number =>
  Number.parseInt(userId.replaceAll("-", "").slice(0, 12), 16);

export interface SubmittedText {
  type: ContentType;
  text: string;
}

/**
 * Checks that a silence, which is a manager's temporary ban on writing, is absent or has ended.
 * @throws SilencedError if the silence is still in force
 */
export function checkSilence(silence: SilenceDoc | null, now: Date): void {
  if (silence && silence.until > now)
    throw new SilencedError(silence.until, silence.reason);
}

/**
 * Checks a new text against the writing limits, and adds it to the author's log. Entries older than 24 hours are
 * dropped.
 * @returns the updated log
 * @throws SameTextError, FirstDayError, WritingTooFastError
 */
export function recordText(
  writingLog: WritingLogDoc,
  { type, text }: SubmittedText,
  now: Date,
): WritingLogDoc {
  const recentEntries = writingLog.written.filter(
    ({ at }) => at.getTime() > now.getTime() - DAY_MS,
  );
  const sameTypeEntries = recentEntries.filter((entry) => entry.type === type);
  const digest = hashText(text);
  if (
    text.trim().length >= MIN_DUPLICATE_LENGTH &&
    sameTypeEntries.filter((entry) => entry.text === digest).length > MAX_REPEATS[type]
  )
    throw new SameTextError();
  checkFirstDay(writingLog._id, type, sameTypeEntries.length, now);
  checkRate(
    type,
    sameTypeEntries.map(({ at }) => at),
    now,
  );
  return { ...writingLog, written: [...recentEntries, { type, at: now, text: digest }] };
}

function checkFirstDay(
  userId: string,
  type: ContentType,
  count: number,
  now: Date,
): void {
  const limit = FIRST_DAY_LIMITS[type];
  const firstDayEnd = getRegistrationTime(userId) + DAY_MS;
  if (limit !== undefined && count >= limit && now.getTime() < firstDayEnd)
    throw new FirstDayError(`${limit} ${type}s`, secondsUntil(firstDayEnd, now));
}

function checkRate(type: ContentType, times: readonly Date[], now: Date): void {
  const { count, minutes } = RATE_LIMITS[type];
  // With a limit of 10 posts an hour, for example, the next post is allowed one hour after the tenth most recent post.
  const oldestInWindow = times.at(-count);
  const nextAllowedAt = oldestInWindow && oldestInWindow.getTime() + minutes * MINUTE_MS;
  if (nextAllowedAt && nextAllowedAt > now.getTime())
    throw new WritingTooFastError(
      `${count} ${type}s`,
      minutes,
      secondsUntil(nextAllowedAt, now),
    );
}

const secondsUntil = (time: number, now: Date): number =>
  Math.ceil((time - now.getTime()) / 1_000);
