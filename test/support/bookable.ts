/** A resource as a manager would make it, for tests of the pure rules. */
import {
  type BookableDoc,
  newBookable,
  type RulesParams,
} from "../../services/booking/resources/resource.ts";

export const EVERY_DAY = [1, 2, 3, 4, 5, 6, 7];
export const ALWAYS_OPEN = [{ days: EVERY_DAY, from: "00:00", to: "24:00" }];

/** The default resource is in Berlin, opens from 8 to 20 and is booked by the hour. */
export function bookable(
  rules: Partial<RulesParams> = {},
  timeZone = "Europe/Berlin",
): BookableDoc {
  const asked: RulesParams = {
    name: "Sauna",
    kind: "room",
    unit: "hour",
    openingHours: [{ days: EVERY_DAY, from: "08:00", to: "20:00" }],
    daysAhead: 400,
    ...rules,
  };
  return newBookable(
    "sauna",
    asked,
    { buildingId: "house", timeZone },
    new Date("2027-01-01T00:00:00Z"),
  );
}
