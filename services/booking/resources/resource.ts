/** Creates and changes bookable resources, and validates their rules. */

import { isDeepStrictEqual } from "node:util";
import { revise } from "#shared/revise";
import { viewOf } from "#shared/view";
import {
  ExceptionTwiceError,
  HoursOverlapError,
  LengthRangeError,
  OpeningEmptyError,
  TermsContradictError,
} from "../errors.ts";
import { ResourceSchema } from "../schemas.ts";
import type { BookableResourceDoc, Rules } from "./bookable.ts";
import { isOvernight } from "./calendar.ts";

export type { BookableResourceDoc } from "./bookable.ts";

/** Defaults for optional rules. */
const DEFAULT_RULES = {
  description: "",
  exceptions: [],
  slotMinutes: 60,
  halfDayAt: "13:00",
  minSlots: 1,
  maxSlots: 4,
  noticeMinutes: 0,
  daysAhead: 60,
  bufferBeforeMinutes: 0,
  bufferAfterMinutes: 0,
  capacity: 1,
  price: 0,
  currency: "EUR",
  needsApproval: false,
  quotaPerWeek: null,
  quotaPer: "resident",
  checkIn: null,
  cancellation: [{ hoursBefore: 24, refundPercent: 100 }],
} satisfies Partial<Rules>;

export type RulesParams = Pick<Rules, "name" | "kind" | "unit" | "openingHours"> &
  Partial<Rules>;

/**
 * Builds a new resource, with defaults for the rules that are not given.
 * @throws LengthRangeError, OpeningEmptyError, HoursOverlapError, ExceptionTwiceError, TermsContradictError
 */
export function newResource(
  id: string,
  rules: RulesParams,
  location: Pick<BookableResourceDoc, "buildingId" | "timeZone">,
  now: Date,
): BookableResourceDoc {
  const resource: BookableResourceDoc = {
    _id: id,
    ...location,
    status: "active",
    ...DEFAULT_RULES,
    ...rules,
    version: 1,
    createdAt: now,
    updatedAt: now,
  };
  checkRules(resource);
  checkTerms(resource);
  return resource;
}

/**
 * Returns the resource with the changes applied.
 * @throws LengthRangeError, OpeningEmptyError, HoursOverlapError, ExceptionTwiceError, TermsContradictError
 */
export function applyResourceChanges(
  before: BookableResourceDoc,
  changes: Partial<Rules & Pick<BookableResourceDoc, "status">>,
  now: Date,
): BookableResourceDoc {
  const updatedResource = revise(before, now, changes);
  checkRules(updatedResource);
  // Stored terms are not checked, so that they never keep a manager from closing the resource.
  if (!isDeepStrictEqual(updatedResource.cancellation, before.cancellation))
    checkTerms(updatedResource);
  return updatedResource;
}

/**
 * The maximum length of a booking, without its buffers. It is limited because every five minutes of a booking add an
 * entry to the index that prevents double bookings.
 */
const MAX_LENGTH_DAYS = 14;
const DAY_MINUTES = 24 * 60;
/** Returns the nominal length of one slot, half-day or day, in minutes. */
export const getUnitMinutes = ({
  unit,
  slotMinutes,
}: Pick<Rules, "unit" | "slotMinutes">): number =>
  unit === "hour" ? slotMinutes : unit === "half_day" ? DAY_MINUTES / 2 : DAY_MINUTES;

function checkRules(rules: Rules): void {
  const { openingHours, exceptions, minSlots, maxSlots } = rules;
  const slotLimit = Math.floor((MAX_LENGTH_DAYS * DAY_MINUTES) / getUnitMinutes(rules));
  if (minSlots > maxSlots || maxSlots > slotLimit) throw new LengthRangeError(slotLimit);
  const getHours = (day: number) => openingHours.filter(({ days }) => days.includes(day));
  for (let day = 1; day <= 7; day++)
    checkHours(getHours(day), "openingHours", getHours((day % 7) + 1));
  const dates = exceptions.map(({ date }) => date);
  const duplicateDate = dates.find((date, index) => dates.indexOf(date) !== index);
  if (duplicateDate) throw new ExceptionTwiceError(duplicateDate);
  for (const { hours } of exceptions) checkHours(hours, "exceptions");
}

/** Checks that no tier promises a refund that an earlier or simultaneous cancellation would not get. */
function checkTerms({ cancellation: tiers }: Rules): void {
  for (const { hoursBefore, refundPercent } of tiers)
    if (
      tiers.some(
        (tier) => tier.hoursBefore >= hoursBefore && tier.refundPercent < refundPercent,
      )
    )
      throw new TermsContradictError();
}

interface Hours {
  from: string;
  to: string;
}

/**
 * Checks that one day's opening hours are not empty and don't overlap.
 * @param nextDayHours the following day's opening hours, which overnight hours must not overlap either
 */
function checkHours(
  hours: readonly Hours[],
  field: string,
  nextDayHours: readonly Hours[] = [],
): void {
  const sorted = [...hours].sort((a, b) => (a.from < b.from ? -1 : 1));
  sorted.forEach(({ from, to }, index) => {
    if (to === from) throw new OpeningEmptyError(field, from, to);
    const nextHours = sorted[index + 1];
    const isOvernightRange = isOvernight({ from, to });
    const overlapsNext = nextHours && (isOvernightRange || nextHours.from < to);
    if (
      overlapsNext ||
      (isOvernightRange && nextDayHours.some((range) => range.from < to))
    )
      throw new HoursOverlapError(field, from, to);
  });
}

export const viewResource = viewOf(ResourceSchema);
