/**
 * Tests that claims (five-minute reservations) and the availability view agree with each other and with a simple count.
 */
import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import {
  addBuffers,
  chooseFreeSeats,
  newClaim,
} from "../../../services/booking/bookings/claims.ts";
import {
  computeAvailability,
  parseRange,
  type Reservation,
  widenRange,
} from "../../../services/booking/resources/availability.ts";
import type {
  BookableResourceDoc,
  RulesParams,
} from "../../../services/booking/resources/resource.ts";
import { ALWAYS_OPEN, bookable } from "../../support/bookable.ts";

const HOUR = 3_600_000;
const now = new Date("2027-03-01T09:00:00Z");
const utc = (text: string) => new Date(`${text}:00Z`);

interface ClaimedSpan {
  span: { from: Date; to: Date };
  slots: number[];
}
/** Claims the spans in order. The result is `undefined` for each span that has no free place. */
function book(
  resource: BookableResourceDoc,
  spans: readonly { from: Date; to: Date }[],
): (ClaimedSpan | undefined)[] {
  const bookings: ClaimedSpan[] = [];
  return spans.map((span) => {
    const slots = chooseFreeSeats(
      addBuffers(resource, span),
      resource.capacity,
      bookings.flatMap((booking) => booking.slots),
    );
    if (!slots) return undefined;
    const booked = { span, slots };
    bookings.push(booked);
    return booked;
  });
}
const toReservations = (
  resource: BookableResourceDoc,
  spans: readonly { from: Date; to: Date }[],
): Reservation[] =>
  spans.map((span) => newClaim("id", resource._id, span, addBuffers(resource, span), []));

describe("claiming slots for a booking", () => {
  const hours = fc
    .tuple(fc.integer({ min: 0, max: 48 }), fc.integer({ min: 1, max: 6 }))
    .map(([start, length]) => ({
      from: new Date(utc("2027-03-02T00:00").getTime() + start * HOUR),
      to: new Date(utc("2027-03-02T00:00").getTime() + (start + length) * HOUR),
    }));
  const rules = fc.record({
    capacity: fc.integer({ min: 1, max: 4 }),
    bufferBeforeMinutes: fc.constantFrom(0, 15, 60),
    bufferAfterMinutes: fc.constantFrom(0, 30, 120),
  });

  it("no place in a slot is claimed twice, and a booking is rejected only if the capacity is reached", async () => {
    await fc.assert(
      fc.property(rules, fc.array(hours, { maxLength: 40 }), (rule, spans) => {
        const resource = bookable({ openingHours: ALWAYS_OPEN, ...rule });
        const results = book(resource, spans);
        const bookings = results.filter((booking) => booking !== undefined);
        const slots = bookings.flatMap((booking) => booking.slots);
        expect(new Set(slots).size).toBe(slots.length);
        for (const booking of bookings)
          expect(booking.slots).toEqual(booking.slots.toSorted((a, b) => a - b));
        const blocks = bookings.map(({ span }) => addBuffers(resource, span));
        const countActiveAt = (time: number) =>
          blocks.filter(({ from, to }) => +from <= time && time < +to).length;
        for (const { from } of blocks)
          expect(countActiveAt(+from)).toBeLessThanOrEqual(rule.capacity);
        // Each rejected span must include a moment at which all places are taken.
        results.forEach((booking, index) => {
          if (booking) return;
          const block = addBuffers(resource, spans[index] as { from: Date; to: Date });
          const moments = [+block.from, ...blocks.map(({ from }) => +from)];
          const wasFull = moments.some(
            (time) =>
              +block.from <= time &&
              time < +block.to &&
              countActiveAt(time) >= rule.capacity,
          );
          expect(wasFull).toBe(true);
        });
      }),
      { numRuns: 200 },
    );
  });

  it("rejects a booking if existing bookings already fill a capacity that was reduced", () => {
    const span = { from: utc("2027-03-02T10:00"), to: utc("2027-03-02T11:00") };
    const resource = bookable({ capacity: 3 });
    const claims = book(resource, [span, span]).flatMap(
      (booking) => booking?.slots ?? [],
    );
    expect(chooseFreeSeats(span, 2, claims)).toBeUndefined();
    expect(chooseFreeSeats(span, 3, claims)).toHaveLength(12);
    // A booking that holds the second place still counts against a capacity of 1.
    const second = claims.filter((claim) => claim % 1_024 === 1);
    expect(chooseFreeSeats(span, 1, second)).toBeUndefined();
  });

  it("a slot can be claimed exactly if availability shows it as free", async () => {
    await fc.assert(
      fc.property(rules, fc.array(hours, { maxLength: 25 }), (rule, spans) => {
        const resource = bookable({ openingHours: ALWAYS_OPEN, ...rule }, "UTC");
        const bookings = book(resource, spans).filter((booking) => booking !== undefined);
        const range = { from: +utc("2027-03-02T00:00"), to: +utc("2027-03-05T00:00") };
        const reservations = toReservations(
          resource,
          bookings.map(({ span }) => span),
        );
        const days = computeAvailability(resource, {
          ...range,
          now,
          reservations,
          isQuotaUsed: () => false,
        });
        expect(days.map(({ date }) => date)).toEqual([
          "2027-03-02",
          "2027-03-03",
          "2027-03-04",
        ]);
        const claimed = bookings.flatMap((booking) => booking.slots);
        for (const slot of days.flatMap((day) => day.slots)) {
          const span = { from: new Date(slot.from), to: new Date(slot.to) };
          const isClaimable =
            chooseFreeSeats(addBuffers(resource, span), rule.capacity, claimed) !==
            undefined;
          expect([slot.from, slot.reason === null]).toEqual([slot.from, isClaimable]);
          if (slot.reason !== null) expect(["taken", "buffer"]).toContain(slot.reason);
        }
      }),
      { numRuns: 100 },
    );
  });
});

describe("availability", () => {
  const getAvailability = (
    rules: Partial<RulesParams>,
    query: { from?: string; to?: string },
    spans: [string, string][] = [],
  ) => {
    const resource = bookable(rules);
    const range = parseRange(query, resource.timeZone, now);
    const reservations = toReservations(
      resource,
      spans.map(([from, to]) => ({ from: utc(from), to: utc(to) })),
    );
    return computeAvailability(resource, {
      ...range,
      now,
      reservations,
      isQuotaUsed: (time) => time >= +utc("2027-03-07T12:00"),
    });
  };
  const reasons = (days: ReturnType<typeof getAvailability>) =>
    days.map(({ slots }) => slots.map(({ reason }) => reason));
  const short = { openingHours: [{ days: [1, 2, 3, 4, 5], from: "08:00", to: "13:00" }] };

  it("gives the reason why each slot or day is unavailable", () => {
    const rules = {
      ...short,
      noticeMinutes: 60,
      bufferAfterMinutes: 30,
      minSlots: 2,
      daysAhead: 8,
    };
    const exceptions = [{ date: "2027-03-03", hours: [], note: "Cleaning" }];
    const days = getAvailability(
      { ...rules, exceptions },
      { from: "2027-03-01", to: "2027-03-10" },
      [["2027-03-02T09:00", "2027-03-02T10:00"]],
    );
    expect(reasons(days)).toEqual([
      ["past", "past", "past", null, null],
      ["too_short", "buffer", "taken", "buffer", "too_short"],
      [],
      [null, null, null, null, null],
      [null, null, null, null, null],
      [],
      [],
      ["quota", "quota", "quota", "quota", "quota"],
      ["quota", "quota", "quota", "quota", "quota"],
      Array(5).fill("too_far_ahead"),
    ]);
    expect(days.map(({ closed }) => closed)).toEqual([
      null,
      null,
      { reason: "exception", note: "Cleaning" },
      null,
      null,
      { reason: "weekly", note: null },
      { reason: "weekly", note: null },
      null,
      null,
      null,
    ]);
    const soon = getAvailability(
      { ...short, noticeMinutes: 121 },
      { from: "2027-03-01", to: "2027-03-01" },
    );
    expect(reasons(soon)).toEqual([["past", "past", "past", "too_soon", "too_soon"]]);
  });

  it("counts a slot's free places, and looks beyond the requested range when checking the minimum booking length", () => {
    const [day] = getAvailability(
      { capacity: 3 },
      { from: "2027-03-02T09:00", to: "2027-03-02T11:00" },
      [["2027-03-02T08:00", "2027-03-02T09:00"]],
    );
    expect(day?.slots.map(({ from, free }) => [from, free])).toEqual([
      ["2027-03-02T08:00:00.000Z", 2],
      ["2027-03-02T09:00:00.000Z", 3],
    ]);
    const night = { openingHours: ALWAYS_OPEN, minSlots: 3 };
    const [last] = getAvailability(night, {
      from: "2027-03-02T22:00",
      to: "2027-03-03T00:00",
    });
    expect(last?.slots.map(({ reason }) => reason)).toEqual([null, null]);
  });

  it("extends the queried time range by the buffer times before and after a booking", () => {
    const hour = 3_600_000;
    const range = { from: +utc("2027-03-02T01:00"), to: +utc("2027-03-02T23:00") };
    const { from, to } = widenRange(
      bookable({ bufferBeforeMinutes: 720, bufferAfterMinutes: 60 }, "UTC"),
      range,
    );
    expect(from).toBeLessThanOrEqual(range.from - 13 * hour);
    expect(to).toBeGreaterThanOrEqual(range.to + 13 * hour);
  });

  it("rejects a range that exceeds 31 days, ends before it starts or has an invalid time", () => {
    const getErrorCode = (query: { from?: string; to?: string }) => {
      try {
        parseRange(query, "Europe/Berlin", now);
        return "";
      } catch (error) {
        return (error as { code: string }).code;
      }
    };
    expect(getErrorCode({})).toBe("");
    expect(getErrorCode({ from: "2027-03-01", to: "2027-03-31" })).toBe("");
    expect(getErrorCode({ from: "2027-03-01", to: "2027-04-01" })).toBe("RANGE_TOO_LONG");
    expect(getErrorCode({ from: "2027-03-02", to: "2027-03-01" })).toBe(
      "END_BEFORE_START",
    );
    expect(getErrorCode({ from: "2027-02-30" })).toBe("TIME_INVALID");
    expect(getErrorCode({ from: "2027-03-28T02:30" })).toBe("TIME_IN_DST_GAP");
  });

  it("marks all slots of an inactive resource as inactive", () => {
    const resource: BookableResourceDoc = { ...bookable(short), status: "inactive" };
    const range = parseRange(
      { from: "2027-03-02", to: "2027-03-02" },
      resource.timeZone,
      now,
    );
    expect(widenRange(resource, range).from).toBeLessThan(range.from);
    const [day] = computeAvailability(resource, {
      ...range,
      now,
      reservations: [],
      isQuotaUsed: () => false,
    });
    expect(day?.slots.map(({ reason, free }) => [reason, free])).toEqual(
      Array(5).fill(["inactive", 0]),
    );
  });
});
