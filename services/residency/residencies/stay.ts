/** The first and last day of a residency, as whole days in the building's time zone. */
import { DateTime } from "luxon";
import { daysLater } from "#shared/business-time";
import { StayEmptyError, StayOverError } from "../errors.ts";
import type { ResidencyDoc } from "../model.ts";

/** ISO dates, both inclusive. */
export interface Stay {
  /** null: it has begun. */
  from: string | null;
  /** null: no end is planned. */
  to: string | null;
}
export const OPEN_STAY: Stay = { from: null, to: null };

const dayIn = (day: string, timeZone: string): DateTime =>
  DateTime.fromISO(day, { zone: timeZone }).startOf("day");

export const dayOf = (now: Date, timeZone: string): string =>
  DateTime.fromJSDate(now, { zone: timeZone }).toISODate() ?? "";

/** Start of the day. */
export const beginningOf = (day: string, timeZone: string): Date =>
  dayIn(day, timeZone).toJSDate();
/** Start of the following day. */
export const endOf = (day: string, timeZone: string): Date =>
  daysLater(dayIn(day, timeZone), 1).toJSDate();

export const hasBegun = ({ from }: Stay, timeZone: string, now: Date): boolean =>
  from === null || beginningOf(from, timeZone) <= now;
export const isOver = ({ to }: Stay, timeZone: string, now: Date): boolean =>
  to !== null && endOf(to, timeZone) <= now;

/** @throws StayEmptyError */
export function checkOrder({ from, to }: Stay): void {
  if (from !== null && to !== null && to < from) throw new StayEmptyError();
}

/** @throws StayEmptyError, StayOverError */
export function checkStay(stay: Stay, timeZone: string, now: Date): void {
  checkOrder(stay);
  if (isOver(stay, timeZone, now)) throw new StayOverError();
}

/**
 * When a verified residency began to count. In older ones, the second version is the verification; after further
 * changes, only the claim and the first day are known.
 */
export function verifiedSince(residency: ResidencyDoc, timeZone: string): Date {
  const { verifiedAt, version, createdAt, updatedAt, from } = residency;
  if (verifiedAt) return verifiedAt;
  if (version <= 2) return updatedAt;
  const first = from ? beginningOf(from, timeZone) : createdAt;
  return new Date(Math.max(first.getTime(), createdAt.getTime()));
}
