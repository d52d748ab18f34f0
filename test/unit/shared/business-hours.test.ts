/** Tests counting business hours in a building's time zone, across nights, weekends and daylight saving changes. */
import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import {
  addBusinessTime,
  businessTimeBetween,
  type Calendar,
  DEFAULT_HOURS,
} from "#shared/business-time";

const HOUR = 3_600_000;
const berlin: Calendar = { timeZone: "Europe/Berlin", hours: DEFAULT_HOURS };
const alwaysOpen: Calendar = {
  timeZone: "Europe/Berlin",
  hours: { days: [1, 2, 3, 4, 5, 6, 7], from: "00:00", to: "24:00" },
};
const nights: Calendar = {
  timeZone: "America/New_York",
  hours: { days: [7], from: "01:00", to: "04:00" },
};
/** A calendar with a lunch break, a short Saturday, a holiday, and a day that is open only in the morning. */
const irregular: Calendar = {
  timeZone: "Europe/Berlin",
  hours: DEFAULT_HOURS,
  week: [
    { days: [1, 2, 3, 4, 5], from: "08:00", to: "12:00" },
    { days: [1, 2, 3, 4, 5], from: "13:00", to: "17:00" },
    { days: [6], from: "09:00", to: "12:00" },
  ],
  special: { "2026-04-03": [], "2026-12-24": [{ from: "08:00", to: "10:00" }] },
};
const utc = (text: string) => new Date(`${text}:00Z`);

describe("business hours", () => {
  it.each<[string, string, number, Calendar, string]>([
    ["within a day", "2026-03-02T08:00", 2, berlin, "2026-03-02T10:00"],
    ["from before the opening", "2026-03-02T03:00", 1, berlin, "2026-03-02T08:00"],
    ["to the very end of a day", "2026-03-02T07:00", 10, berlin, "2026-03-02T17:00"],
    ["over the night", "2026-03-02T16:00", 2, berlin, "2026-03-03T08:00"],
    ["over the weekend", "2026-03-06T16:00", 2, berlin, "2026-03-09T08:00"],
    [
      "over the weekend on which summer begins",
      "2026-03-27T16:00",
      2,
      berlin,
      "2026-03-30T07:00",
    ],
    [
      "over the weekend on which summer ends",
      "2026-10-23T15:00",
      2,
      berlin,
      "2026-10-26T08:00",
    ],
    [
      "around the clock, through the hour that is not there",
      "2026-03-28T23:00",
      24,
      alwaysOpen,
      "2026-03-29T23:00",
    ],
    [
      "in a night of two real hours, when the clock jumps",
      "2026-03-08T05:00",
      2,
      nights,
      "2026-03-08T08:00",
    ],
    ["over lunch", "2026-03-02T10:00", 2, irregular, "2026-03-02T13:00"],
    ["into a short Saturday", "2026-03-06T15:00", 2, irregular, "2026-03-07T09:00"],
    ["past a holiday", "2026-04-02T14:00", 2, irregular, "2026-04-04T08:00"],
    [
      "on a day that is not as others",
      "2026-12-24T08:00",
      2,
      irregular,
      "2026-12-25T08:00",
    ],
    ["no time at all, in the night", "2026-03-02T23:00", 0, berlin, "2026-03-02T23:00"],
  ])("adds and measures business hours: %s", (_, from, hours, calendar, to) => {
    expect(addBusinessTime(utc(from), hours * HOUR, calendar).toISOString()).toBe(
      utc(to).toISOString(),
    );
    expect(businessTimeBetween(utc(from), utc(to), calendar)).toBe(hours * HOUR);
  });

  it("returns 0 if the end is before the start", () => {
    expect(
      businessTimeBetween(utc("2026-03-03T10:00"), utc("2026-03-02T10:00"), berlin),
    ).toBe(0);
  });

  it("businessTimeBetween is the inverse of addBusinessTime from any start time", async () => {
    const moment = fc.date({
      min: utc("2026-01-01T00:00"),
      max: utc("2027-01-01T00:00"),
      noInvalidDate: true,
    });
    const duration = fc.integer({ min: 0, max: 100 * HOUR });
    const calendars = fc.constantFrom(berlin, alwaysOpen, nights, irregular);
    await fc.assert(
      fc.property(
        moment,
        duration,
        duration,
        calendars,
        (from, first, second, calendar) => {
          const middle = addBusinessTime(from, first, calendar);
          const end = addBusinessTime(middle, second, calendar);
          expect(businessTimeBetween(from, middle, calendar)).toBe(first);
          expect(businessTimeBetween(from, end, calendar)).toBe(first + second);
        },
      ),
      { numRuns: 300 },
    );
  });
});
