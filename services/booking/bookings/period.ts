/**
 * Parses the requested start and end of a booking, and checks them against the resource's rules. Each rule has its own
 * error.
 */

import { DAY_MS, MINUTE_MS } from "#backbone/basics";
import {
  hasOffset,
  parseLocalTime,
  toLocalDate,
  toLocalDay,
  toTimestamp,
} from "#shared/days";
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
import {
  areConsecutive,
  computeDays,
  type Day,
  type Slot,
} from "../resources/calendar.ts";
import { type BookableResourceDoc, getUnitMinutes } from "../resources/resource.ts";

export type TimeField = "from" | "to";
export interface Span {
  from: Date;
  to: Date;
}
export interface BookedSpan extends Span {
  /** The booking's length as a number of slots, half-days or days, depending on the resource's unit. */
  slots: number;
}

/**
 * Returns whether `text` is a local time that doesn't exist because clocks are put forward, such as 02:30 in that
 * night. It is parsed as a later time, so the parsed time differs from the text.
 */
const isInDstGap = (text: string, time: Temporal.ZonedDateTime): boolean =>
  !hasOffset(text) && !time.toPlainDateTime().equals(text);

const isAmbiguous = (text: string, time: Temporal.ZonedDateTime): boolean =>
  !hasOffset(text) &&
  !time.toPlainDateTime().toZonedDateTime(time, { disambiguation: "later" }).equals(time);

/**
 * Parses an ISO 8601 time. A time without an offset is taken to be in `timeZone`.
 * @throws TimeInvalidError, TimeInGapError, TimeAmbiguousError
 */
export function parseTime(text: string, timeZone: string, field: TimeField): Date {
  const time = parseLocalTime(text, timeZone);
  if (!time) throw new TimeInvalidError(field, text);
  if (isInDstGap(text, time)) throw new TimeInGapError(field, text, timeZone);
  if (isAmbiguous(text, time)) throw new TimeAmbiguousError(field, text, timeZone);
  return new Date(time.epochMilliseconds);
}

/**
 * Parses a booking's end, which may be a time that daylight saving time skips. For example, a booking from 01:00 to
 * 02:00 is also valid in the night when clocks jump from 02:00 to 03:00.
 */
function parseEndTime(text: string, timeZone: string): Date {
  const time = parseLocalTime(text, timeZone);
  return time && isInDstGap(text, time)
    ? new Date(time.epochMilliseconds)
    : parseTime(text, timeZone, "to");
}

export const parseSpan = (
  { from, to }: { from: string; to: string },
  timeZone: string,
): Span => ({
  from: parseTime(from, timeZone, "from"),
  to: parseEndTime(to, timeZone),
});

/**
 * Checks a requested time against the resource's rules, and returns it with its number of slots. Other bookings are not
 * considered.
 * @throws the error of the first rule that the time violates
 */
export function checkSpan(
  resource: BookableResourceDoc,
  { from, to }: Span,
  now: Date,
): BookedSpan {
  if (to <= from) throw new EndBeforeStartError();
  checkStartTime(resource, from, now);
  checkLength(resource, to.getTime() - from.getTime());
  const days = computeDays(resource, from.getTime(), to.getTime());
  const slots = days.flatMap((day) => day.slots);
  const firstSlotIndex = slots.findIndex(({ start }) => start === from.getTime());
  if (firstSlotIndex === -1) throw buildBoundaryError(resource, days, from, "from");
  const lastSlotIndex = slots.findIndex(({ end }) => end === to.getTime());
  if (lastSlotIndex === -1) throw buildBoundaryError(resource, days, to, "to");
  const bookedSlots = slots.slice(firstSlotIndex, lastSlotIndex + 1);
  checkContiguous(resource, days, bookedSlots);
  if (bookedSlots.length < resource.minSlots) throw new TooShortError(resource);
  if (bookedSlots.length > resource.maxSlots) throw new TooLongError(resource);
  return { from, to, slots: bookedSlots.length };
}

/**
 * Returns whether two bookings of the resource have the same length. Hourly bookings are compared by duration. Other
 * bookings are compared by their number of days or half-days, because opening hours differ from day to day.
 */
export function isSameLength(
  resource: BookableResourceDoc,
  oldSpan: Span,
  span: BookedSpan,
): boolean {
  const [from, to] = [oldSpan.from.getTime(), oldSpan.to.getTime()];
  if (resource.unit === "hour")
    return span.to.getTime() - span.from.getTime() === to - from;
  const slots = computeDays(resource, from, to).flatMap((day) => day.slots);
  return slots.filter(({ start, end }) => start < to && end > from).length === span.slots;
}

function checkStartTime(
  { noticeMinutes, daysAhead, timeZone }: BookableResourceDoc,
  from: Date,
  now: Date,
): void {
  if (from <= now) throw new TimeInPastError();
  if (from.getTime() < now.getTime() + noticeMinutes * MINUTE_MS)
    throw new TooSoonError(noticeMinutes);
  if (from.getTime() >= computeStartLimit(now, { timeZone, daysAhead }))
    throw new TooFarAheadError(daysAhead);
}

/** Returns the end of the last day on which a booking may start, in milliseconds since the epoch. */
export const computeStartLimit = (
  now: Date,
  { timeZone, daysAhead }: Pick<BookableResourceDoc, "timeZone" | "daysAhead">,
): number =>
  toTimestamp(toLocalDate(now, timeZone).add({ days: daysAhead + 1 }), timeZone);

/**
 * Rejects a length that is clearly out of range. This cheap check runs first, so that a huge range doesn't make the
 * caller calculate the slots of all its days.
 */
function checkLength(resource: BookableResourceDoc, lengthMs: number): void {
  const unitMs = getUnitMinutes(resource) * MINUTE_MS;
  const isHourly = resource.unit === "hour";
  if (isHourly && lengthMs < resource.minSlots * unitMs)
    throw new TooShortError(resource);
  if (lengthMs > resource.maxSlots * unitMs + (isHourly ? 0 : DAY_MS))
    throw new TooLongError(resource);
}

/**
 * Returns the error for a time that is not the start or end of a slot. The error says whether the resource is closed
 * then, or the time lies within opening hours but between slot boundaries.
 */
function buildBoundaryError(
  resource: BookableResourceDoc,
  days: readonly Day[],
  moment: Date,
  field: TimeField,
) {
  const time = moment.getTime();
  const isOpen = days.some(({ windows }) =>
    windows.some(({ start, end }) =>
      field === "from" ? start <= time && time < end : start < time && time <= end,
    ),
  );
  return isOpen
    ? new NotASlotError(field, resource)
    : buildClosedError(resource, days, time, field);
}

/**
 * Returns the error for a time at which the resource is closed, either for the whole day or outside its opening hours.
 * An end at midnight belongs to the previous day.
 */
function buildClosedError(
  { timeZone }: BookableResourceDoc,
  days: readonly Day[],
  time: number,
  field: TimeField,
) {
  const date = toLocalDay(field === "to" ? time - 1 : time, timeZone);
  const exception = days.find((day) => day.date === date)?.exception;
  if (exception && exception.hours.length === 0)
    return new ClosedThatDayError(field, exception.date, exception.note);
  return new OutsideHoursError(field);
}

function checkContiguous(
  resource: BookableResourceDoc,
  days: readonly Day[],
  bookedSlots: readonly Slot[],
): void {
  bookedSlots.forEach((slot, index) => {
    const next = bookedSlots[index + 1];
    if (next && !areConsecutive(resource.unit, slot, next))
      throw buildClosedError(resource, days, slot.end, "to");
  });
}
