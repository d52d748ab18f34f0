/** Validates settings beyond their schema. */
import type { OpenSpan } from "#shared/business-time";
import { HolidaysUnknownError, HoursWrongError } from "../errors.ts";
import { knowsHolidays } from "./holidays.ts";
import type { ServiceSettings } from "./schemas.ts";

/** Each period ends after it begins, and none overlaps the previous one. */
const isInOrder = (spans: readonly OpenSpan[]): boolean =>
  spans.every(
    ({ from, to }, index) =>
      from < to && (index === 0 || (spans[index - 1] as OpenSpan).to <= from),
  );

/** @throws HoursWrongError, HolidaysUnknownError */
export async function checkSettings({
  week,
  holidays,
  days,
}: Partial<ServiceSettings>): Promise<void> {
  for (const weekday of [1, 2, 3, 4, 5, 6, 7])
    if (week && !isInOrder(week.filter((one) => one.days.includes(weekday))))
      throw new HoursWrongError("/week");
  const wrong = (days ?? []).findIndex(({ hours }) => !isInOrder(hours));
  if (wrong !== -1) throw new HoursWrongError(`/days/${wrong}/hours`);
  const unknown = holidays && (await knowsHolidays(holidays));
  if (unknown) throw new HolidaysUnknownError(unknown);
}
