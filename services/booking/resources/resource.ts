/** Resources and their rules. */

import { revise } from "#shared/revise";
import { viewOf } from "#shared/view";
import {
  ExceptionTwiceError,
  HoursOverlapError,
  LengthRangeError,
  OpeningEmptyError,
} from "../errors.ts";
import { ResourceSchema } from "../schemas.ts";
import type { BookableDoc, Rules } from "./bookable.ts";
import { isOvernight } from "./calendar.ts";

export type { BookableDoc } from "./bookable.ts";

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

/** @throws RuleError and related errors */
export function newBookable(
  id: string,
  asked: RulesParams,
  place: Pick<BookableDoc, "buildingId" | "timeZone">,
  now: Date,
): BookableDoc {
  const resource: BookableDoc = {
    _id: id,
    ...place,
    status: "active",
    ...DEFAULT_RULES,
    ...asked,
    version: 1,
    createdAt: now,
    updatedAt: now,
  };
  checkRules(resource);
  return resource;
}

/** @throws RuleError and related errors */
export function changeBookable(
  old: BookableDoc,
  changes: Partial<Rules & Pick<BookableDoc, "status">>,
  now: Date,
): BookableDoc {
  const next = revise(old, now, changes);
  checkRules(next);
  return next;
}

/** Maximum length of a booking without buffers, because each claim is an index entry. */
const MAX_LENGTH_DAYS = 14;
const DAY_MINUTES = 24 * 60;
/** Maximum length of one unit. */
export const unitMinutes = ({
  unit,
  slotMinutes,
}: Pick<Rules, "unit" | "slotMinutes">): number =>
  unit === "hour" ? slotMinutes : unit === "half_day" ? DAY_MINUTES / 2 : DAY_MINUTES;

function checkRules(rules: Rules): void {
  const { openingHours, exceptions, minSlots, maxSlots } = rules;
  const longest = Math.floor((MAX_LENGTH_DAYS * DAY_MINUTES) / unitMinutes(rules));
  if (minSlots > maxSlots || maxSlots > longest) throw new LengthRangeError(longest);
  const hoursOn = (day: number) => openingHours.filter(({ days }) => days.includes(day));
  for (let day = 1; day <= 7; day++)
    checkHours(hoursOn(day), "openingHours", hoursOn((day % 7) + 1));
  const dates = exceptions.map(({ date }) => date);
  const twice = dates.find((date, index) => dates.indexOf(date) !== index);
  if (twice) throw new ExceptionTwiceError(twice);
  for (const { hours } of exceptions) checkHours(hours, "exceptions");
}

interface Hours {
  from: string;
  to: string;
}

/** @param next hours of the following day */
function checkHours(
  hours: readonly Hours[],
  field: string,
  next: readonly Hours[] = [],
): void {
  const sorted = [...hours].sort((a, b) => (a.from < b.from ? -1 : 1));
  sorted.forEach(({ from, to }, index) => {
    if (to === from) throw new OpeningEmptyError(field, from, to);
    const later = sorted[index + 1];
    const overnight = isOvernight({ from, to });
    const reaches = later && (overnight || later.from < to);
    if (reaches || (overnight && next.some((other) => other.from < to)))
      throw new HoursOverlapError(field, from, to);
  });
}

export const viewBookable = viewOf(ResourceSchema, (doc: BookableDoc) => ({
  // Absent in older resources.
  quotaPer: doc.quotaPer ?? DEFAULT_RULES.quotaPer,
}));
