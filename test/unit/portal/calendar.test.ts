/** Tests the calculations behind the portal's booking calendar. */
import { describe, expect, it } from "@jest/globals";
import { parsePeriod, toInstants } from "../../../portal/language/period.ts";
import {
  computeOccupancy,
  listConsecutiveSlots,
  listMonths,
  listWeeks,
} from "../../../portal/rooms/days.ts";

describe("month view", () => {
  it.each([
    ["2026-12-31", "2026-12-31", ["2026-12-31", "2027-01-01"]],
    ["2027-01-31", "2026-12-31", ["2026-12-31", "2027-01-01"]],
    ["2027-02-01", "2026-12-31", ["2027-02-01"]],
    ["2026-12-31", "2026-12-20", ["2026-12-01"]],
  ])(
    "picks the months to show for the date %s when today is %s",
    (date, today, months) => {
      expect(listMonths(date, today)).toEqual(months);
    },
  );

  it.each([
    ["2027-01-01", 5, "2026-12-28", "2027-01-31"],
    ["2027-02-01", 4, "2027-02-01", "2027-02-28"],
    ["2027-05-01", 6, "2027-04-26", "2027-06-06"],
  ])("shows whole weeks for the month starting on %s", (from, count, first, last) => {
    const days = listWeeks(from).flat();
    expect([days.length / 7, days[0], days.at(-1)]).toEqual([count, first, last]);
  });
});

it.each([
  [
    "free",
    [
      [null, 2],
      ["past", 0],
      ["too_short", 0],
    ],
  ],
  [
    "partly",
    [
      [null, 2],
      ["taken", 0],
    ],
  ],
  ["partly", [[null, 1]]],
  [
    "full",
    [
      ["past", 0],
      ["buffer", 0],
      ["taken", 0],
    ],
  ],
  ["free", [["quota", 0]]],
  [
    "partly",
    [
      ["quota", 0],
      ["taken", 0],
    ],
  ],
  ["none", []],
])('shows a day\'s availability as "%s" if its slots are %j', (occupancy, slotRows) => {
  const slots = slotRows.map(([reason, free]) => ({ reason, free }));
  expect(computeOccupancy({ slots }, { capacity: 2 })).toBe(occupancy);
});

describe("selectable end times of a booking", () => {
  const day = (date, ...slots) => ({
    date,
    slots: slots.map(([from, to, reason = null]) => ({ from, to, reason })),
  });
  const listEnds = (days, start, rules, ownBookingStart) =>
    listConsecutiveSlots(
      days,
      start,
      { minSlots: 1, maxSlots: 3, ...rules },
      ({ from }) => from === ownBookingStart,
    ).map(({ to }) => to);

  it("end times can pass midnight, but not a gap, a buffer, the user's own booking or the maximum length", () => {
    const days = [
      day("2026-12-31", ["a", "b"], ["c", "d"], ["d", "e"]),
      day("2027-01-01", ["e", "f", "taken"], ["f", "g"], ["g", "h", "buffer"]),
    ];
    const unit = "hour";
    expect(listEnds(days, "a", { unit })).toEqual(["b"]);
    expect(listEnds(days, "a", { unit, minSlots: 2 })).toEqual([]);
    expect(listEnds(days, "c", { unit })).toEqual(["d", "e", "f"]);
    expect(listEnds(days, "c", { unit }, "e")).toEqual(["d", "e"]);
    expect(listEnds(days, "f", { unit })).toEqual(["g"]);
    expect(listEnds(days, "b", { unit })).toEqual([]);
  });

  it("a booking of whole days spans nights, but not a closed day", () => {
    const days = [
      day("2026-12-31", ["a", "b"]),
      day("2027-01-01", ["c", "d"]),
      day("2027-01-02"),
      day("2027-01-03", ["e", "f"]),
    ];
    expect(listEnds(days, "a", { unit: "day" })).toEqual(["b", "d"]);
  });
});

describe("date range in a URL", () => {
  it("converts the days to instants in the building's time zone, across a daylight saving change", () => {
    expect(toInstants(parsePeriod("2027-03-22/2027-03-28"), "Europe/Berlin")).toEqual({
      from: "2027-03-21T23:00:00.000Z",
      to: "2027-03-28T22:00:00.000Z",
    });
  });

  it.each(["", "2027-03-22", "2027-02-30/2027-03-01", "soon/later"])(
    "ignores the invalid range %j",
    (text) => expect(parsePeriod(text)).toBeUndefined(),
  );
});
