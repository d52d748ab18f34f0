/** Converts requested times to a valid booking period. Every violated rule has its own error. */
import { DateTime } from "luxon";
import { DAY_MS, MINUTE_MS } from "#backbone/basics";
import { daysLater } from "#shared/business-time";
import {
  ClosedThatDayError,
  EndBeforeStartError,
  NotASlotError,
  OutsideHoursError,
  TimeAmbiguousError,
  TimeInGapError,
  TimeInPastError,
  TimeInvalidError,
  TooFarAheadError,
  TooLongError,
  TooShortError,
  TooSoonError,
} from "../errors.ts";
import { type Day, daysOf, follows, localDay, type Slot } from "../resources/calendar.ts";
import { type BookableDoc, unitMinutes } from "../resources/resource.ts";

export type TimeField = "from" | "to";
export interface Span {
  from: Date;
  to: Date;
}
export interface BookedSpan extends Span {
  /** Number of slots, half-days or days. */
  slots: number;
}

const HAS_OFFSET = /(Z|[+-]\d{2}:\d{2})$/i;
/** Daylight saving time skips it. luxon then returns the moment that the old clock would show in this way. */
const isSkipped = (text: string, time: DateTime): boolean =>
  time.isValid &&
  !HAS_OFFSET.test(text) &&
  !time.toISO({ includeOffset: false })?.startsWith(text);

/**
 * Without an offset, a time is in the building's time zone.
 * @throws TimeInvalidError, TimeInGapError, TimeAmbiguousError
 */
export function readTime(text: string, timeZone: string, field: TimeField): Date {
  const time = DateTime.fromISO(text, { zone: timeZone });
  if (!time.isValid) throw new TimeInvalidError(field, text);
  if (isSkipped(text, time)) throw new TimeInGapError(field, text, timeZone);
  if (!HAS_OFFSET.test(text) && time.getPossibleOffsets().length > 1)
    throw new TimeAmbiguousError(field, text, timeZone);
  return time.toJSDate();
}

/** From 1 to 2 o'clock is an hour on every night, also if 2 o'clock is skipped. */
function readEnd(text: string, timeZone: string): Date {
  const time = DateTime.fromISO(text, { zone: timeZone });
  return isSkipped(text, time) ? time.toJSDate() : readTime(text, timeZone, "to");
}

export const readSpan = (
  { from, to }: { from: string; to: string },
  timeZone: string,
): Span => ({
  from: readTime(from, timeZone, "from"),
  to: readEnd(to, timeZone),
});

/** @throws the error of the first violated rule, in the order of this function */
export function checkSpan(
  resource: BookableDoc,
  { from, to }: Span,
  now: Date,
): BookedSpan {
  if (to <= from) throw new EndBeforeStartError();
  checkMoment(resource, from, now);
  checkLength(resource, to.getTime() - from.getTime());
  const days = daysOf(resource, from.getTime(), to.getTime());
  const slots = days.flatMap((day) => day.slots);
  const first = slots.findIndex(({ start }) => start === from.getTime());
  if (first === -1) throw misplaced(resource, days, from, "from");
  const last = slots.findIndex(({ end }) => end === to.getTime());
  if (last === -1) throw misplaced(resource, days, to, "to");
  const booked = slots.slice(first, last + 1);
  checkUnbroken(resource, days, booked);
  if (booked.length < resource.minSlots) throw new TooShortError(resource);
  if (booked.length > resource.maxSlots) throw new TooLongError(resource);
  return { from, to, slots: booked.length };
}

/** Days and half-days are counted, because their hours differ from day to day. */
export function isSameLength(
  resource: BookableDoc,
  old: Span,
  span: BookedSpan,
): boolean {
  const [from, to] = [old.from.getTime(), old.to.getTime()];
  if (resource.unit === "hour")
    return span.to.getTime() - span.from.getTime() === to - from;
  const slots = daysOf(resource, from, to).flatMap((day) => day.slots);
  return slots.filter(({ start, end }) => start < to && end > from).length === span.slots;
}

function checkMoment(
  { noticeMinutes, daysAhead, timeZone }: BookableDoc,
  from: Date,
  now: Date,
): void {
  if (from <= now) throw new TimeInPastError();
  if (from.getTime() < now.getTime() + noticeMinutes * MINUTE_MS)
    throw new TooSoonError(noticeMinutes);
  if (localDay(from, timeZone) > lastDay(now, { timeZone, daysAhead }))
    throw new TooFarAheadError(daysAhead);
}

export const lastDay = (
  now: Date,
  { timeZone, daysAhead }: Pick<BookableDoc, "timeZone" | "daysAhead">,
): DateTime => daysLater(localDay(now, timeZone), daysAhead);

/** Refuses excessive lengths before each day is checked. */
function checkLength(resource: BookableDoc, length: number): void {
  const unit = unitMinutes(resource) * MINUTE_MS;
  const exact = resource.unit === "hour";
  if (exact && length < resource.minSlots * unit) throw new TooShortError(resource);
  if (length > resource.maxSlots * unit + (exact ? 0 : DAY_MS))
    throw new TooLongError(resource);
}

/** The error if a time is not the start or end of a slot: closed, or between slots. */
function misplaced(
  resource: BookableDoc,
  days: readonly Day[],
  moment: Date,
  field: TimeField,
) {
  const time = moment.getTime();
  const open = days.some(({ windows }) =>
    windows.some(({ start, end }) =>
      field === "from" ? start <= time && time < end : start < time && time <= end,
    ),
  );
  return open ? new NotASlotError(field, resource) : closed(resource, days, time, field);
}

/** An end at midnight belongs to the previous day. */
function closed(
  { timeZone }: BookableDoc,
  days: readonly Day[],
  time: number,
  field: TimeField,
) {
  const date = localDay(field === "to" ? time - 1 : time, timeZone).toISODate();
  const exception = days.find((day) => day.date === date)?.exception;
  if (exception && exception.hours.length === 0)
    return new ClosedThatDayError(field, exception.date, exception.note);
  return new OutsideHoursError(field);
}

function checkUnbroken(
  resource: BookableDoc,
  days: readonly Day[],
  booked: readonly Slot[],
): void {
  booked.forEach((slot, index) => {
    const next = booked[index + 1];
    if (next && !follows(resource.unit, slot, next))
      throw closed(resource, days, slot.end, "to");
  });
}
