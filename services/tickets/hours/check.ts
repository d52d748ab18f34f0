/** Checks the rules for a building's service hours that the schema can't express. */
import type { OpeningHours } from "#shared/business-time";
import { HolidaysUnknownError, HoursWrongError } from "../errors.ts";
import { findUnknownRegionField } from "./holidays.ts";
import type { ServiceSettings } from "./schemas.ts";

/** Returns true if each period ends after it begins, and does not begin before the previous period has ended. */
const isInOrder = (spans: readonly OpeningHours[]): boolean =>
  spans.every(
    ({ from, to }, index) =>
      from < to && (index === 0 || (spans[index - 1] as OpeningHours).to <= from),
  );

/**
 * Checks that the opening periods of each day are in order, and that public holidays are available for the country and
 * region.
 * @throws HoursWrongError, HolidaysUnknownError
 */
export async function checkSettings({
  week,
  holidays,
  days,
}: Partial<ServiceSettings>): Promise<void> {
  for (const weekday of [1, 2, 3, 4, 5, 6, 7])
    if (week && !isInOrder(week.filter((period) => period.days.includes(weekday))))
      throw new HoursWrongError("/week");
  const invalidDayIndex = (days ?? []).findIndex(({ hours }) => !isInOrder(hours));
  if (invalidDayIndex !== -1) throw new HoursWrongError(`/days/${invalidDayIndex}/hours`);
  const unknownField = holidays && (await findUnknownRegionField(holidays));
  if (unknownField) throw new HolidaysUnknownError(unknownField);
}
