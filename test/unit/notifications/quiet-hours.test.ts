/** Tests when notifications are sent after quiet hours, and the time of the next digest. */
import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { toLocalTime } from "#shared/days";
import {
  afterQuietHours,
  nextLocalTime,
} from "../../../services/notifications/preferences/quiet-hours.ts";

const quietUntil = (now: string, from: string, to: string, zone: string) =>
  afterQuietHours(new Date(now), { from, to }, zone).toISOString();

describe("quiet hours", () => {
  it.each([
    ["before they begin", "2030-01-10T20:59:59.999Z", "2030-01-10T20:59:59.999Z"],
    ["as they begin", "2030-01-10T21:00:00.000Z", "2030-01-11T06:00:00.000Z"],
    ["in the evening", "2030-01-10T22:15:30.000Z", "2030-01-11T06:00:00.000Z"],
    ["after midnight", "2030-01-11T02:00:00.000Z", "2030-01-11T06:00:00.000Z"],
    ["as they end", "2030-01-11T06:00:00.000Z", "2030-01-11T06:00:00.000Z"],
  ])(
    "with quiet hours from 22:00 to 07:00, computes the send time %s",
    (_, now, expected) =>
      expect(quietUntil(now, "22:00", "07:00", "Europe/Berlin")).toBe(expected),
  );

  it("supports quiet hours that don't cross midnight, and does not delay if quiet hours are empty or not set", () => {
    expect(quietUntil("2030-01-10T12:30:00Z", "13:00", "15:00", "Europe/Berlin")).toBe(
      "2030-01-10T14:00:00.000Z",
    );
    expect(quietUntil("2030-01-10T12:30:00Z", "13:00", "13:00", "Europe/Berlin")).toBe(
      "2030-01-10T12:30:00.000Z",
    );
    expect(
      afterQuietHours(new Date("2030-01-10T12:30:00Z"), null, "UTC").toISOString(),
    ).toBe("2030-01-10T12:30:00.000Z");
  });

  it("quiet hours end by the local clock in the night when an hour is skipped", () => {
    expect(quietUntil("2030-03-30T22:00:00Z", "22:00", "07:00", "Europe/Berlin")).toBe(
      "2030-03-31T05:00:00.000Z",
    );
    // 02:30 does not exist that night, so the quiet hours end when the clock jumps past it.
    expect(quietUntil("2030-03-31T00:30:00Z", "22:00", "02:30", "Europe/Berlin")).toBe(
      "2030-03-31T01:00:00.000Z",
    );
  });

  it("quiet hours end by the local clock in the night when an hour repeats, at both occurrences of 02:30", () => {
    expect(quietUntil("2030-10-26T21:00:00Z", "22:00", "07:00", "Europe/Berlin")).toBe(
      "2030-10-27T06:00:00.000Z",
    );
    expect(quietUntil("2030-10-27T00:10:00Z", "22:00", "02:30", "Europe/Berlin")).toBe(
      "2030-10-27T00:30:00.000Z",
    );
    expect(quietUntil("2030-10-27T01:10:00Z", "22:00", "02:30", "Europe/Berlin")).toBe(
      "2030-10-27T01:30:00.000Z",
    );
  });

  it("handles time zones with a 45-minute offset", () => {
    expect(quietUntil("2030-01-10T17:00:00Z", "22:00", "06:10", "Asia/Kathmandu")).toBe(
      "2030-01-11T00:25:00.000Z",
    );
  });

  it("for any time and zone, the send time is outside quiet hours, not in the past, and within two days", async () => {
    const clock = fc.tuple(
      fc.integer({ min: 0, max: 23 }),
      fc.integer({ min: 0, max: 59 }),
    );
    const formatClock = ([h, m]: [number, number]) =>
      `${String(h).padStart(2, "0")}:${String(m).padStart(2, "0")}`;
    const zones = fc.constantFrom(
      "UTC",
      "Europe/Kyiv",
      "America/St_Johns",
      "Australia/Lord_Howe",
      "Asia/Kathmandu",
    );
    const year = fc.date({
      min: new Date("2030-01-01T00:00:00Z"),
      max: new Date("2031-01-01T00:00:00Z"),
      noInvalidDate: true,
    });
    await fc.assert(
      fc.property(year, clock, clock, zones, (now, start, end, zone) => {
        const [from, to] = [formatClock(start), formatClock(end)];
        const sendAt = afterQuietHours(now, { from, to }, zone);
        const localTime = toLocalTime(sendAt, zone)
          .toPlainTime()
          .toString({ smallestUnit: "minute" });
        const isQuiet =
          from <= to
            ? localTime >= from && localTime < to
            : localTime >= from || localTime < to;
        expect([
          isQuiet,
          sendAt >= now,
          sendAt.getTime() - now.getTime() < 2 * 24 * 3_600_000,
        ]).toEqual([false, true, true]);
      }),
      { numRuns: 300 },
    );
  });
});

describe("time of the next digest", () => {
  it.each([
    ["today", "2030-01-10T12:00:00Z", "2030-01-10T17:00:00.000Z"],
    [
      "tomorrow, when it is that time just now",
      "2030-01-10T17:00:00Z",
      "2030-01-11T17:00:00.000Z",
    ],
    [
      "on the day when the clock changes",
      "2030-03-30T20:00:00Z",
      "2030-03-31T16:00:00.000Z",
    ],
  ])("schedules the digest %s", (_, now, expected) =>
    expect(nextLocalTime(new Date(now), "18:00", "Europe/Berlin").toISOString()).toBe(
      expected,
    ),
  );

  it("the digest is sent an hour later if daylight saving time skips its time of day", () => {
    expect(
      nextLocalTime(
        new Date("2030-03-30T23:30:00Z"),
        "02:30",
        "Europe/Berlin",
      ).toISOString(),
    ).toBe("2030-03-31T01:30:00.000Z");
  });
});
