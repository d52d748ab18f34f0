/** Tests opening hours: their slots, hours past midnight, and contradictory rules. */

import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { toLocalTime, toTimestamp } from "#shared/days";
import { checkSpan, parseTime } from "../../../services/booking/bookings/period.ts";
import { computeAvailability } from "../../../services/booking/resources/availability.ts";
import { computeDay } from "../../../services/booking/resources/calendar.ts";
import {
  applyResourceChanges,
  type BookableResourceDoc,
  type RulesParams,
} from "../../../services/booking/resources/resource.ts";
import { bookable } from "../../support/bookable.ts";
import { codeOf } from "../../support/code-of.ts";
import { now, verdict } from "../../support/fixtures/booking-period.ts";

describe("slots", () => {
  const zone = fc.constantFrom(
    "Europe/Berlin",
    "America/Sao_Paulo",
    "Australia/Lord_Howe",
    "Africa/Cairo",
    "Asia/Kathmandu",
  );
  const step = fc.constantFrom(5, 15, 30, 60, 90, 120);
  const day = fc.integer({ min: 0, max: 365 });
  const clock = fc.integer({ min: 0, max: 288 }).map((five) => {
    const [hour, minute] = [Math.floor(five / 12), (five % 12) * 5];
    return `${String(hour).padStart(2, "0")}:${String(minute).padStart(2, "0")}`;
  });
  const rules = fc
    .record({
      zone,
      step,
      day,
      a: clock,
      b: clock,
      unit: fc.constantFrom("hour" as const, "half_day" as const, "day" as const),
    })
    .filter(({ a, b }) => a !== b && a < "24:00");

  it("slots are bookable, don't overlap and lie within the opening hours, in any time zone and on any day", async () => {
    await fc.assert(
      fc.property(
        rules,
        ({ zone: timeZone, step: slotMinutes, day: ahead, a, b, unit }) => {
          const openingHours = [{ days: [1, 2, 3, 4, 5, 6, 7], from: a, to: b }];
          const resource = bookable(
            { openingHours, slotMinutes, unit, maxSlots: 1 },
            timeZone,
          );
          const start = Temporal.PlainDate.from("2027-03-02").add({ days: ahead });
          const computedDay = computeDay(resource, start);
          let last = 0;
          for (const slot of computedDay.slots) {
            expect(slot.start).toBeGreaterThanOrEqual(last);
            last = slot.end;
            expect(
              computedDay.windows.some(
                (window) => window.start <= slot.start && slot.end <= window.end,
              ),
            ).toBe(true);
            if (unit === "hour") expect(slot.end - slot.start).toBe(slotMinutes * 60_000);
            expect(
              checkSpan(
                resource,
                { from: new Date(slot.start), to: new Date(slot.end) },
                now,
              ).slots,
            ).toBe(1);
          }
        },
      ),
      { numRuns: 300 },
    );
  });

  it("parses a local time exactly, or rejects it as skipped or ambiguous at a daylight saving change", async () => {
    const moment = fc.date({
      min: new Date("2027-01-01"),
      max: new Date("2028-01-01"),
      noInvalidDate: true,
    });
    await fc.assert(
      fc.property(zone, moment, (timeZone, date) => {
        const text = date.toISOString().slice(0, 16);
        const errorCode = codeOf(() => {
          const read = parseTime(text, timeZone, "from");
          expect(toLocalTime(read, timeZone).toString().slice(0, 16)).toBe(text);
        });
        expect(["", "TIME_IN_DST_GAP", "TIME_AMBIGUOUS"]).toContain(errorCode);
      }),
    );
  });
});

describe("opening hours past midnight", () => {
  const EVERY_DAY = [1, 2, 3, 4, 5, 6, 7];
  const night = (rules: Partial<RulesParams> = {}): BookableResourceDoc =>
    bookable({
      openingHours: [{ days: EVERY_DAY, from: "22:00", to: "02:00" }],
      ...rules,
    });
  const closed = { exceptions: [{ date: "2027-03-06", hours: [], note: "Repairs" }] };
  const fridayNightOnly = { openingHours: [{ days: [5], from: "22:30", to: "01:30" }] };
  it.each<[string, Partial<RulesParams>, string, string, string | number]>([
    ["the whole of them", {}, "2027-03-02T22:00", "2027-03-03T02:00", 4],
    ["a part on the next day", {}, "2027-03-03T00:00", "2027-03-03T02:00", 2],
    [
      "a slot that midnight lies in",
      fridayNightOnly,
      "2027-03-05T23:30",
      "2027-03-06T00:30",
      1,
    ],
    ["before them", {}, "2027-03-02T21:00", "2027-03-02T23:00", "OUTSIDE_OPENING_HOURS"],
    ["after them", {}, "2027-03-03T01:00", "2027-03-03T03:00", "OUTSIDE_OPENING_HOURS"],
    [
      "on a day that has none of its own",
      fridayNightOnly,
      "2027-03-06T00:30",
      "2027-03-06T01:30",
      1,
    ],
    [
      "the evening before a day that is closed",
      closed,
      "2027-03-05T22:00",
      "2027-03-06T00:00",
      2,
    ],
    [
      "into a day that is closed",
      closed,
      "2027-03-05T23:00",
      "2027-03-06T01:00",
      "CLOSED_THAT_DAY",
    ],
    [
      "the evening of a day that is closed",
      closed,
      "2027-03-06T23:00",
      "2027-03-07T01:00",
      "CLOSED_THAT_DAY",
    ],
    [
      "over the night in which an hour is missing",
      {},
      "2027-03-27T22:00",
      "2027-03-28T03:00",
      4,
    ],
    [
      "over the night in which an hour comes twice",
      {},
      "2027-10-30T22:00",
      "2027-10-31T02:00+02:00",
      4,
    ],
  ])(
    "returns the slot count or error code for a booking: %s",
    (_, rules, from, to, expected) => {
      expect(verdict(night(rules), from, to)).toBe(expected);
    },
  );

  it("a guest room can be booked for whole nights, from the afternoon to the morning", () => {
    const room = bookable({
      unit: "day",
      maxSlots: 5,
      openingHours: [{ days: EVERY_DAY, from: "15:00", to: "11:00" }],
    });
    expect(verdict(room, "2027-03-02T15:00", "2027-03-03T11:00")).toBe(1);
    expect(verdict(room, "2027-03-26T15:00", "2027-03-29T11:00")).toBe(3);
    expect(verdict(room, "2027-03-02T15:00", "2027-03-02T20:00")).toBe("NOT_A_SLOT");
  });

  it("special opening hours that run past midnight end when the next day's opening hours begin", () => {
    const always = { days: [6], from: "00:00", to: "24:00" };
    const party = {
      exceptions: [{ date: "2027-03-05", hours: [{ from: "20:00", to: "04:00" }] }],
    };
    const resource = bookable({ openingHours: [always], ...party });
    const friday = computeDay(resource, Temporal.PlainDate.from("2027-03-05"));
    expect(friday.slots).toHaveLength(4);
    expect(verdict(resource, "2027-03-05T22:00", "2027-03-06T02:00")).toBe(4);
  });

  it("availability lists each slot on the day on which it begins", () => {
    const at = (text: string) => toTimestamp(text, "Europe/Berlin");
    const query = {
      from: at("2027-03-06"),
      to: at("2027-03-07"),
      now,
      reservations: [],
      isQuotaUsed: () => false,
    };
    const [saturday, ...otherDays] = computeAvailability(
      bookable(fridayNightOnly),
      query,
    );
    expect(otherDays).toEqual([]);
    expect(saturday).toMatchObject({
      date: "2027-03-06",
      closed: null,
      slots: [{ from: "2027-03-05T23:30:00.000Z" }],
    });
    const sunday = computeAvailability(bookable(fridayNightOnly), {
      ...query,
      from: at("2027-03-07"),
      to: at("2027-03-08"),
    });
    expect(sunday).toEqual([
      { date: "2027-03-07", closed: { reason: "weekly", note: null }, slots: [] },
    ]);
  });
});

describe("contradictory booking rules", () => {
  const getErrorCode = (rules: Partial<RulesParams>) => codeOf(() => bookable(rules));
  const days = [1];
  it("rejects empty or overlapping opening hours, duplicate exception dates and invalid booking lengths with specific codes", () => {
    expect(getErrorCode({ openingHours: [{ days, from: "10:00", to: "10:00" }] })).toBe(
      "OPENING_EMPTY",
    );
    const late = { days: [7], from: "22:00", to: "02:00" };
    expect(
      getErrorCode({ openingHours: [late, { days, from: "01:00", to: "03:00" }] }),
    ).toBe("OPENING_OVERLAPS");
    expect(
      getErrorCode({ openingHours: [late, { days: [7], from: "23:00", to: "24:00" }] }),
    ).toBe("OPENING_OVERLAPS");
    expect(
      getErrorCode({ openingHours: [late, { days, from: "02:00", to: "03:00" }] }),
    ).toBe("");
    const [a, b] = [
      { days, from: "08:00", to: "12:00" },
      { days, from: "11:00", to: "13:00" },
    ];
    expect(getErrorCode({ openingHours: [b, a] })).toBe("OPENING_OVERLAPS");
    expect(getErrorCode({ openingHours: [a, { ...b, from: "12:00" }] })).toBe("");
    expect(
      getErrorCode({
        exceptions: [
          { date: "2027-03-02", hours: [a, b].map(({ from, to }) => ({ from, to })) },
        ],
      }),
    ).toBe("OPENING_OVERLAPS");
    const closed = { date: "2027-03-02", hours: [] };
    expect(getErrorCode({ exceptions: [closed, closed] })).toBe("EXCEPTION_TWICE");
    expect(getErrorCode({ minSlots: 3, maxSlots: 2 })).toBe("LENGTH_RANGE");
    expect(getErrorCode({ unit: "day", maxSlots: 15 })).toBe("LENGTH_RANGE");
    expect(getErrorCode({ unit: "day", maxSlots: 14 })).toBe("");
  });
});

describe("cancellation terms", () => {
  const terms = (...tiers: number[][]) => ({
    cancellation: tiers.map(([hoursBefore, refundPercent]) => ({
      hoursBefore,
      refundPercent,
    })),
  });
  const contradictory = terms([48, 50], [24, 100]);

  it.each([
    [contradictory, "TERMS_CONTRADICT"],
    [terms([24, 0], [24, 100]), "TERMS_CONTRADICT"],
    [terms([24, 50], [48, 100], [72, 100]), ""],
    [terms(), ""],
  ])("a new or changed resource with %j gets the error '%s'", (rules, code) => {
    expect(codeOf(() => bookable(rules))).toBe(code);
    expect(codeOf(() => applyResourceChanges(bookable({}), rules, new Date()))).toBe(
      code,
    );
  });

  it("a resource whose stored terms contradict each other can still be changed", () => {
    const stored = { ...bookable({}), ...contradictory };
    const changes = { status: "inactive", ...terms([48, 50], [24, 100]) };
    expect(applyResourceChanges(stored, changes, new Date()).status).toBe("inactive");
  });
});
