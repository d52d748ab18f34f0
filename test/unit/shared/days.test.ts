/** Tests days and local times where they are hard: at clock changes, at the ends of months, and with invalid input. */
import { expect, it } from "@jest/globals";
import {
  addDays,
  isValidDay,
  parseLocalTime,
  toLocalDay,
  toTimestamp,
} from "#shared/days";
import { endOfDayAfter } from "../../../services/billing/documents/basics/days.ts";
import { computeQuotaWeek } from "../../../services/booking/model.ts";
import { shiftToZone } from "../../../services/booking/resources/time-zone.ts";
import { createMailTexts } from "../../../services/notifications/templates/mail/words.ts";

it.each([
  [
    "a repeated time is its first occurrence",
    "Europe/Berlin",
    "2027-10-31",
    "02:30",
    "00:30",
  ],
  ["a skipped time moves past the gap", "Europe/Berlin", "2027-03-28", "02:30", "01:30"],

  ["24:00 ends a day of 25 hours", "Europe/Berlin", "2027-10-31", "24:00", "23:00"],
  [
    "a day without midnight starts at 01:00",
    "America/Santiago",
    "2027-09-05",
    "00:00",
    "04:00",
  ],
  [
    "a day with two midnights starts at the first",
    "Atlantic/Azores",
    "2027-10-31",
    "00:00",
    "00:00",
  ],
])("%s", (_, zone, day, time, utc) => {
  expect(new Date(toTimestamp(day, zone, time))).toEqual(new Date(`${day}T${utc}Z`));
});

it("a payment term ends on its last day, also if the clocks skip that day's last hour", () => {
  expect(endOfDayAfter(new Date("2025-03-28T23:45-02:00"), 1, "America/Nuuk")).toEqual(
    new Date("2025-03-29T22:59:59.999-02:00"),
  );
});

it("a booking in a repeated hour keeps its time when the new zone has the same clock", () => {
  for (const offset of ["+02:00", "+01:00"]) {
    const from = new Date(`2027-10-31T02:30${offset}`);
    expect(shiftToZone({ from, to: from }, "Europe/Berlin", "Europe/Paris").from).toEqual(
      from,
    );
  }
});

it("days and weeks are counted across the ends of months and years", () => {
  expect([addDays("2028-02-28", 1), addDays("2027-01-01", -1)]).toEqual([
    "2028-02-29",
    "2026-12-31",
  ]);
  const { week } = computeQuotaWeek(
    { timeZone: "Europe/Berlin" },
    {},
    new Date("2027-01-03T22:59Z"),
  );
  expect(week).toBe("2026-W53");
});

it("a day that does not exist is rejected, and not moved to another day", () => {
  expect(["2028-02-29", "2027-02-29", "2027-13-01", ""].filter(isValidDay)).toEqual([
    "2028-02-29",
  ]);
  expect(parseLocalTime("2027-04-31T10:00Z", "UTC")).toBeUndefined();
});

it.each([
  ["en", "5 Sep 2027, 00:30"],
  ["de", "5. September 2027, 00:30"],
  ["uk", "5 вересня 2027, 00:30"],
])(
  "an e-mail in %s writes a time as %s, and leaves other text unchanged",
  (language, expected) => {
    const { formatTime } = createMailTexts(language);
    expect(formatTime("2027-09-04T22:30:00.000Z", "Europe/Berlin")).toBe(expected);
    expect(formatTime("closed", "Europe/Berlin")).toBe("closed");
  },
);

it("calculates with an abbreviation that release 1.0.0 stored as a time zone", () => {
  const midnight = Date.parse("2027-01-09T08:00Z");
  expect(toTimestamp("2027-01-09", "PST")).toBe(midnight);
  expect(toLocalDay(midnight - 1, "PST")).toBe("2027-01-08");
  for (const text of ["2027-01-09", "2027-01-09T08:00Z"])
    expect(parseLocalTime(text, "PST")?.epochMilliseconds).toBe(midnight);
  expect(parseLocalTime("2027-01-09", "XYZ")).toBeUndefined();
});

it.each([
  ...["AST4", "EST5", "CST6", "MST7", "PST8", "YST9"].flatMap((name) => [
    `SystemV/${name}`,
    `SystemV/${name}${name[0]}DT`,
  ]),
  ...["systemv/hst10", "US/Pacific-New", "Canada/East-Saskatchewan", "US/Eastern"],
])("calculates like Intl with the stored time zone %s", (timeZone) => {
  const clock = new Intl.DateTimeFormat("en-GB", { timeZone, timeStyle: "short" });
  for (const day of ["2027-01-09", "2027-07-09"])
    expect(clock.format(toTimestamp(day, timeZone, "09:30"))).toBe("09:30");
});
