/**
 * Limits how much people can write, to prevent floods, copies and spam from new accounts. Errors say when writing is
 * possible again. Staff have no limits.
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

/** What somebody has written during the last day. */
export interface VoiceDoc {
  /** The userId. */
  _id: string;
  written: { type: ContentType; at: Date; text: string }[];
  /** Used by the TTL index: entries expire after a day. */
  lastAt?: Date;
}

export interface SilenceDoc {
  /** `{building}/{user}` */
  _id: string;
  buildingId: string;
  userId: string;
  until: Date;
  reason: string;
  byId: string | null;
  createdAt: Date;
}
export const silenceId = (buildingId: string, userId: string): string =>
  `${buildingId}/${userId}`;

interface Rate {
  count: number;
  minutes: number;
}
const RATES: Readonly<Record<ContentType, Rate>> = {
  post: { count: 10, minutes: 60 },
  comment: { count: 20, minutes: 10 },
  message: { count: 60, minutes: 10 },
};
/** Limits for the first day of an account, as in Discourse. Mass messages are covered by the general rate limit. */
const FIRST_DAY: Readonly<Partial<Record<ContentType, number>>> = {
  post: 3,
  comment: 10,
};
/** How often the same text may be repeated within a day. A message may go to several people. */
const COPIES: Readonly<Record<ContentType, number>> = { post: 0, comment: 0, message: 4 };
/** Shorter texts, such as "Thank you!", do not count as copies. Letters. */
const SHORT = 20;

/** Ignores differences in spaces and capital letters. */
const digestOf = (text: string): string =>
  createHash("sha256")
    .update(text.toLowerCase().replace(/\s+/g, " ").trim())
    .digest("base64url")
    .slice(0, 22);

/** Time of registration, read from the account's id. */
const madeAt = (userId: string): number =>
  Number.parseInt(userId.replaceAll("-", "").slice(0, 12), 16);

export interface Words {
  type: ContentType;
  text: string;
}

/** @throws SilencedError */
export function checkSilence(silence: SilenceDoc | null, now: Date): void {
  if (silence && silence.until > now)
    throw new SilencedError(silence.until, silence.reason);
}

/** @returns the updated counts @throws SameTextError, FirstDayError, WritingTooFastError */
export function speak(voice: VoiceDoc, { type, text }: Words, now: Date): VoiceDoc {
  const day = voice.written.filter(({ at }) => at.getTime() > now.getTime() - DAY_MS);
  const same = day.filter((one) => one.type === type);
  const digest = digestOf(text);
  if (
    text.trim().length >= SHORT &&
    same.filter((one) => one.text === digest).length > COPIES[type]
  )
    throw new SameTextError();
  checkFirstDay(voice._id, type, same.length, now);
  checkRate(
    type,
    same.map(({ at }) => at),
    now,
  );
  return { ...voice, written: [...day, { type, at: now, text: digest }] };
}

function checkFirstDay(
  userId: string,
  type: ContentType,
  count: number,
  now: Date,
): void {
  const most = FIRST_DAY[type];
  const ends = madeAt(userId) + DAY_MS;
  if (most !== undefined && count >= most && now.getTime() < ends)
    throw new FirstDayError(`${most} ${type}s`, secondsUntil(ends, now));
}

function checkRate(type: ContentType, times: readonly Date[], now: Date): void {
  const { count, minutes } = RATES[type];
  // The text whose time must expire before the next one is possible.
  const first = times.at(-count);
  const free = first && first.getTime() + minutes * MINUTE_MS;
  if (free && free > now.getTime())
    throw new WritingTooFastError(`${count} ${type}s`, minutes, secondsUntil(free, now));
}

const secondsUntil = (time: number, now: Date): number =>
  Math.ceil((time - now.getTime()) / 1_000);
