/** Tests the validation of booking times, including days of 23 and 25 hours. */

import { describe, expect, it } from "@jest/globals";
import { parseTime } from "../../../services/booking/bookings/period.ts";
import { computeDay } from "../../../services/booking/resources/calendar.ts";
import type { RulesParams } from "../../../services/booking/resources/resource.ts";
import { ALWAYS_OPEN, bookable } from "../../support/bookable.ts";
import { verdict } from "../../support/fixtures/booking-period.ts";

describe("validation of booking times", () => {
  const closedEaster: Partial<RulesParams> = {
    exceptions: [
      { date: "2027-03-28", hours: [], note: "Easter" },
      { date: "2027-03-29", hours: [{ from: "10:00", to: "12:00" }] },
    ],
  };
  it.each<[string, Partial<RulesParams>, string, string, string | number]>([
    ["two slots", {}, "2027-03-02T10:00", "2027-03-02T12:00", 2],
    [
      "the same with an offset",
      {},
      "2027-03-02T10:00+01:00",
      "2027-03-02T11:00:00.000Z",
      2,
    ],
    ["the first of the day", {}, "2027-03-02T08:00", "2027-03-02T09:00", 1],
    ["the last of the day", {}, "2027-03-02T19:00", "2027-03-02T20:00", 1],
    [
      "an end before the start",
      {},
      "2027-03-02T12:00",
      "2027-03-02T10:00",
      "END_BEFORE_START",
    ],
    ["no time at all", {}, "2027-03-02T12:00", "2027-03-02T12:00", "END_BEFORE_START"],
    ["the past", {}, "2027-02-28T10:00", "2027-02-28T11:00", "TIME_IN_PAST"],
    [
      "this very moment",
      { noticeMinutes: 0 },
      "2027-03-01T10:00",
      "2027-03-01T11:00",
      "TIME_IN_PAST",
    ],
    [
      "too soon",
      { noticeMinutes: 181 },
      "2027-03-01T13:00",
      "2027-03-01T14:00",
      "TOO_SOON",
    ],
    [
      "just soon enough",
      { noticeMinutes: 180 },
      "2027-03-01T13:00",
      "2027-03-01T14:00",
      1,
    ],
    [
      "too far ahead",
      { daysAhead: 7 },
      "2027-03-09T08:00",
      "2027-03-09T09:00",
      "TOO_FAR_AHEAD",
    ],
    [
      "as far ahead as can be",
      { daysAhead: 7 },
      "2027-03-08T19:00",
      "2027-03-08T20:00",
      1,
    ],
    ["too short", { minSlots: 2 }, "2027-03-02T10:00", "2027-03-02T11:00", "TOO_SHORT"],
    ["too long", { maxSlots: 2 }, "2027-03-02T10:00", "2027-03-02T13:00", "TOO_LONG"],
    ["years", {}, "2027-03-02T10:00", "2031-03-02T13:00", "TOO_LONG"],
    [
      "before the opening",
      {},
      "2027-03-02T07:00",
      "2027-03-02T09:00",
      "OUTSIDE_OPENING_HOURS",
    ],
    [
      "after the closing",
      {},
      "2027-03-02T19:00",
      "2027-03-02T21:00",
      "OUTSIDE_OPENING_HOURS",
    ],
    [
      "over the night",
      { maxSlots: 24 },
      "2027-03-02T19:00",
      "2027-03-03T09:00",
      "OUTSIDE_OPENING_HOURS",
    ],
    [
      "a day that is closed",
      closedEaster,
      "2027-03-28T10:00",
      "2027-03-28T11:00",
      "CLOSED_THAT_DAY",
    ],
    [
      "the other hours of an exception",
      closedEaster,
      "2027-03-29T11:00",
      "2027-03-29T12:00",
      1,
    ],
    [
      "the usual hours of an exception",
      closedEaster,
      "2027-03-29T14:00",
      "2027-03-29T15:00",
      "OUTSIDE_OPENING_HOURS",
    ],
    [
      "a beginning between two slots",
      {},
      "2027-03-02T10:30",
      "2027-03-02T11:30",
      "NOT_A_SLOT",
    ],
    [
      "an end between two slots",
      {},
      "2027-03-02T10:00",
      "2027-03-02T11:30",
      "NOT_A_SLOT",
    ],
    ["seconds", {}, "2027-03-02T10:00:01", "2027-03-02T11:00:01", "NOT_A_SLOT"],
    [
      "a time that the clock skips",
      {},
      "2027-03-28T02:30",
      "2027-03-28T03:30",
      "TIME_IN_DST_GAP",
    ],
    [
      "an hour whose end the clock skips",
      { openingHours: ALWAYS_OPEN },
      "2027-03-28T01:00",
      "2027-03-28T02:00",
      1,
    ],
    [
      "a time that comes twice",
      {},
      "2027-10-31T02:30",
      "2027-10-31T03:30",
      "TIME_AMBIGUOUS",
    ],
    [
      "no day of the calendar",
      {},
      "2027-02-30T10:00",
      "2027-02-30T11:00",
      "TIME_INVALID",
    ],
  ])("returns the slot count or error code for: %s", (_, rules, from, to, expected) => {
    expect(verdict(bookable(rules), from, to)).toBe(expected);
  });

  it("half-day and daily bookings must cover whole, consecutive slots", () => {
    const days = bookable({
      unit: "day",
      maxSlots: 5,
      openingHours: [{ days: [1, 2, 3, 4, 5], from: "09:00", to: "17:00" }],
    });
    expect(verdict(days, "2027-03-02T09:00", "2027-03-04T17:00")).toBe(3);
    expect(verdict(days, "2027-03-02T10:00", "2027-03-02T17:00")).toBe("NOT_A_SLOT");
    expect(verdict(days, "2027-03-05T09:00", "2027-03-08T17:00")).toBe(
      "OUTSIDE_OPENING_HOURS",
    );
    expect(
      verdict({ ...days, maxSlots: 2 }, "2027-03-02T09:00", "2027-03-04T17:00"),
    ).toBe("TOO_LONG");
    const halves = bookable({
      unit: "half_day",
      halfDayAt: "13:00",
      minSlots: 1,
      maxSlots: 3,
    });
    expect(verdict(halves, "2027-03-02T08:00", "2027-03-02T13:00")).toBe(1);
    expect(verdict(halves, "2027-03-02T13:00", "2027-03-03T20:00")).toBe(3);
    expect(
      verdict({ ...halves, minSlots: 2 }, "2027-03-02T13:00", "2027-03-02T20:00"),
    ).toBe("TOO_SHORT");
  });
});

describe("daylight saving changes", () => {
  const countSlots = (date: string, rules: Partial<RulesParams> = {}): number => {
    const start = Temporal.PlainDate.from(date);
    return computeDay(bookable({ openingHours: ALWAYS_OPEN, ...rules }), start).slots
      .length;
  };
  it("a day has 23 or 25 hourly slots when the clock changes", () => {
    expect([
      countSlots("2027-03-27"),
      countSlots("2027-03-28"),
      countSlots("2027-10-31"),
    ]).toEqual([24, 23, 25]);
  });
  it("opening hours follow the local clock on the day of the change", () => {
    const open = parseTime("2027-03-28T08:00", "Europe/Berlin", "from");
    expect(open.toISOString()).toBe("2027-03-28T06:00:00.000Z");
    expect(verdict(bookable(), "2027-03-28T08:00", "2027-03-28T09:00")).toBe(1);
  });
  it("opening hours lose the skipped hour and gain the repeated hour", () => {
    const night = (from: string, to: string) => ({
      openingHours: [{ days: [7], from, to }],
    });
    expect(countSlots("2027-03-28", night("02:00", "03:00"))).toBe(0);
    expect(countSlots("2027-03-28", night("01:00", "04:00"))).toBe(2);
    expect(countSlots("2027-10-31", night("01:00", "04:00"))).toBe(4);
  });
  it("both occurrences of the repeated hour can be booked by their UTC offsets", () => {
    const alwaysOpen = bookable({ openingHours: ALWAYS_OPEN });
    expect(verdict(alwaysOpen, "2027-10-31T02:00+02:00", "2027-10-31T02:00+01:00")).toBe(
      1,
    );
    expect(verdict(alwaysOpen, "2027-10-31T02:00+01:00", "2027-10-31T03:00+01:00")).toBe(
      1,
    );
  });
});

it("after a day whose midnight is skipped by daylight saving, the next days start at midnight again", () => {
  const alwaysOpen = bookable({ openingHours: ALWAYS_OPEN }, "Africa/Cairo");
  expect(verdict(alwaysOpen, "2027-04-30T01:00", "2027-04-30T02:00")).toBe(1);
  expect(verdict(alwaysOpen, "2027-05-01T00:00", "2027-05-01T01:00")).toBe(1);
  const nights = bookable(
    {
      openingHours: [{ days: [1, 2, 3, 4, 5, 6, 7], from: "20:00", to: "02:00" }],
      exceptions: [{ date: "2027-05-02", hours: [] }],
    },
    "Africa/Cairo",
  );
  expect(verdict(nights, "2027-05-01T23:00", "2027-05-02T00:00")).toBe(1);
  expect(verdict(nights, "2027-05-01T23:00", "2027-05-02T01:00")).toBe("CLOSED_THAT_DAY");
});
