/** Builds a bookable resource as a manager would create it, for unit tests of the booking rules. */
import {
  type BookableResourceDoc,
  newResource,
  type RulesParams,
} from "../../services/booking/resources/resource.ts";

export const EVERY_DAY = [1, 2, 3, 4, 5, 6, 7];
export const ALWAYS_OPEN = [{ days: EVERY_DAY, from: "00:00", to: "24:00" }];

/**
 * Returns a resource with the given rules. By default it is in Berlin, is open from 08:00 to 20:00, and is booked by
 * the hour.
 */
export function bookable(
  rules: Partial<RulesParams> = {},
  timeZone = "Europe/Berlin",
): BookableResourceDoc {
  const fullRules: RulesParams = {
    name: "Sauna",
    kind: "room",
    unit: "hour",
    openingHours: [{ days: EVERY_DAY, from: "08:00", to: "20:00" }],
    daysAhead: 400,
    ...rules,
  };
  return newResource(
    "sauna",
    fullRules,
    { buildingId: "house", timeZone },
    new Date("2027-01-01T00:00:00Z"),
  );
}
