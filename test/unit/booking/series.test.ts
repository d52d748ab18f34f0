/** Tests recurring bookings, changed opening hours, the waiting list and calendar feeds. */
import { describe, expect, it } from "@jest/globals";
import { newBooking } from "../../../services/booking/bookings/decisions.ts";
import {
  buildFeedUrls,
  hashToken,
  newToken,
  renderFeed,
} from "../../../services/booking/feeds/feed.ts";
import type { Booker, BookingDoc } from "../../../services/booking/model.ts";
import { isAffectedByChange } from "../../../services/booking/resources/affected-bookings.ts";
import {
  applyResourceChanges,
  type RulesParams,
} from "../../../services/booking/resources/resource.ts";
import {
  checkSeriesDate,
  listSeriesDates,
  type SeriesDate,
} from "../../../services/booking/series/series.ts";
import {
  expireEntry,
  getExpiryTime,
  markAsBooked,
  markAsLeft,
  newWaitlistEntry,
  withOffer,
} from "../../../services/booking/waiting/waitlist-entry.ts";
import { ALWAYS_OPEN, bookable } from "../../support/bookable.ts";
import { codeOf } from "../../support/code-of.ts";

const HOUR = 3_600_000;
const now = new Date("2027-03-01T09:00:00Z");
const ann: Booker = { userId: "ann", unitId: "A1", isStaff: false, isPreApproved: false };
const span = (from: string, to: string) => ({ from: new Date(from), to: new Date(to) });

describe("recurring bookings", () => {
  const weekly = {
    from: "2027-03-21T19:00",
    to: "2027-03-21T21:00",
    every: "week" as const,
    count: 3,
  };
  it("a series keeps its local time across a daylight saving change", () => {
    expect(listSeriesDates(weekly, "Europe/Berlin")).toEqual([
      { from: "2027-03-21T19:00", to: "2027-03-21T21:00" },
      { from: "2027-03-28T19:00", to: "2027-03-28T21:00" },
      { from: "2027-04-04T19:00", to: "2027-04-04T21:00" },
    ]);
    const verdicts = listSeriesDates(weekly, "Europe/Berlin").map((date) =>
      checkSeriesDate(bookable({ openingHours: ALWAYS_OPEN }), date, now),
    );
    expect(verdicts.map(({ from }) => (from as Date).toISOString())).toEqual([
      "2027-03-21T18:00:00.000Z",
      "2027-03-28T17:00:00.000Z",
      "2027-04-04T17:00:00.000Z",
    ]);
  });
  it("converts a time with a UTC offset to the building's local time", () => {
    const [first] = listSeriesDates(
      { ...weekly, from: "2027-03-21T18:00Z", to: "2027-03-21T20:00Z" },
      "Europe/Berlin",
    );
    expect(first).toEqual({ from: "2027-03-21T19:00", to: "2027-03-21T21:00" });
  });
  it("each occurrence that passes midnight ends on the following day", () => {
    const nights = listSeriesDates(
      {
        from: "2027-03-26T22:00",
        to: "2027-03-27T01:00",
        every: "day",
        interval: 2,
        count: 2,
      },
      "Europe/Berlin",
    );
    expect(nights[1]).toEqual({ from: "2027-03-28T22:00", to: "2027-03-29T01:00" });
  });
  it.each([
    ["put forward", "2027-03-20", "2027-03-28T01:00:00.000Z"],
    ["put back", "2027-10-23", "2027-10-31T00:00:00.000Z"],
  ])(
    "an occurrence that lasts until 02:00 ends at closing time on the night when the clock is %s",
    (_, day, end) => {
      const saturdays = [{ days: [6], from: "22:00", to: "02:00" }];
      const [, second] = listSeriesDates(
        {
          from: `${day}T22:00`,
          to: `${day.slice(0, 8)}${Number(day.slice(8)) + 1}T02:00`,
          every: "week",
          count: 2,
        },
        "Europe/Berlin",
      );
      const verdict = checkSeriesDate(
        bookable({ openingHours: saturdays }),
        second as SeriesDate,
        now,
      );
      expect(verdict).toMatchObject({ to: new Date(end), slots: 4 });
    },
  );
  it("gives each rejected date its own error code", () => {
    const resource = bookable({
      openingHours: ALWAYS_OPEN,
      daysAhead: 30,
      exceptions: [{ date: "2027-03-21", hours: [] }],
    });
    const dates = listSeriesDates(
      { ...weekly, from: "2027-03-14T02:30", to: "2027-03-14T03:30", count: 4 },
      "Europe/Berlin",
    );
    const firstResult = checkSeriesDate(
      { ...resource, slotMinutes: 30 },
      dates[0] as (typeof dates)[0],
      now,
    );
    expect("code" in firstResult).toBe(false);
    const results = dates.map((date) =>
      checkSeriesDate({ ...resource, slotMinutes: 30 }, date, now),
    );
    expect(results.map((result) => ("code" in result ? result.code : "ok"))).toEqual([
      "ok",
      "CLOSED_THAT_DAY",
      "TIME_IN_DST_GAP",
      "TOO_FAR_AHEAD",
    ]);
  });
});

describe("changed opening hours", () => {
  const before = bookable();
  const isAffected = (
    changes: Partial<RulesParams & { status: "inactive" }>,
    from = "10:00",
    to = "12:00",
  ): boolean =>
    isAffectedByChange(
      before,
      applyResourceChanges(before, changes, now),
      span(`2027-03-05T${from}:00Z`, `2027-03-05T${to}:00Z`),
    );
  const hours = (from: string, to: string) => ({
    openingHours: [{ days: [1, 2, 3, 4, 5, 6, 7], from, to }],
  });
  it("changing the opening hours affects only bookings that now fall outside them", () => {
    expect(isAffected(hours("08:00", "13:00"))).toBe(false);
    expect(isAffected(hours("08:00", "12:00"))).toBe(true);
    expect(isAffected(hours("12:00", "20:00"))).toBe(true);
    expect(isAffected({ exceptions: [{ date: "2027-03-05", hours: [] }] })).toBe(true);
    expect(isAffected({ exceptions: [{ date: "2027-03-06", hours: [] }] })).toBe(false);
    expect(isAffected({ slotMinutes: 90, capacity: 2 })).toBe(false);
    expect(isAffected({ status: "inactive" })).toBe(true);
  });
  it("calculates a day's hours as often for 500 bookings as for 50", () => {
    const after = applyResourceChanges(before, hours("08:00", "12:00"), now);
    function check(count) {
      let reads = 0;
      const watched = Object.defineProperty({ ...after }, "openingHours", {
        get() {
          reads++;
          return after.openingHours;
        },
      });
      const affected = Array.from({ length: count }, (_, n) => {
        const [day, hour] = [`2027-03-1${n % 5}`, n % 2 === 0 ? 10 : 14];
        return span(`${day}T${hour}:00:00Z`, `${day}T${hour + 1}:00:00Z`);
      }).filter((booking) => isAffectedByChange(before, watched, booking));
      expect(affected).toHaveLength(count / 2);
      return reads;
    }
    expect(check(500)).toBe(check(50));
  });
  it("changing the opening hours does not affect a booking that was already outside them", () => {
    const night = span("2027-03-05T22:00:00Z", "2027-03-05T23:00:00Z");
    expect(
      isAffectedByChange(
        before,
        applyResourceChanges(before, hours("08:00", "12:00"), now),
        night,
      ),
    ).toBe(false);
    const closed = { ...before, status: "inactive" as const };
    expect(
      isAffectedByChange(
        closed,
        applyResourceChanges(closed, hours("08:00", "12:00"), now),
        night,
      ),
    ).toBe(false);
  });
});

describe("waiting list entries", () => {
  const entry = newWaitlistEntry(
    "w",
    bookable(),
    ann,
    span("2027-03-05T10:00:00Z", "2027-03-05T11:00:00Z"),
    now,
  );
  const at = (hours: number) => new Date(now.getTime() + hours * HOUR);
  it("an offer of a freed slot lasts two hours, or until the slot starts", () => {
    expect(withOffer(entry, now)).toMatchObject({
      status: "offered",
      offeredUntil: at(2),
      version: 2,
      open: entry.open,
    });
    const late = new Date(entry.from.getTime() - HOUR);
    expect(withOffer(entry, late).offeredUntil).toEqual(entry.from);
  });
  it("an entry expires when its slot starts or its offer lapses, and a lapsed offer can't be accepted", () => {
    const offered = withOffer(entry, now);
    expect([
      getExpiryTime(entry),
      getExpiryTime(offered),
      getExpiryTime(expireEntry(offered, now)),
    ]).toEqual([entry.from, at(2), undefined]);
    expect(markAsBooked(offered, "b", at(1))).toMatchObject({
      status: "booked",
      bookingId: "b",
      offeredUntil: null,
    });
    expect(markAsBooked(offered, "b", at(1)).open).toBeUndefined();
    expect(codeOf(() => markAsBooked(offered, "b", at(2)))).toBe("NOT_OFFERED");
    expect(codeOf(() => markAsBooked(entry, "b", now))).toBe("NOT_OFFERED");
    expect(markAsLeft(offered, now).status).toBe("left");
    expect(codeOf(() => markAsLeft(expireEntry(entry, now), now))).toBe("WAITING_OVER");
  });
});

describe("calendar feeds", () => {
  const booking: BookingDoc = newBooking(
    "b1",
    bookable(),
    ann,
    { ...span("2027-03-27T22:00:00Z", "2027-03-28T02:00:00Z"), slots: 4 },
    now,
  );
  it("gives times in UTC, and asks clients to refresh hourly", () => {
    const lines = renderFeed([booking], null).split("\r\n");
    for (const line of [
      "UID:b1",
      "DTSTART:20270327T220000Z",
      "DTEND:20270328T020000Z",
      "X-PUBLISHED-TTL:PT1H",
    ])
      expect(lines).toContain(line);
  });
  it("a resource's feed names the resource but not the booker", () => {
    const text = renderFeed([booking], bookable());
    expect(text).toContain("X-WR-CALNAME:Sauna");
    expect(text).not.toContain("ann");
  });
  it("builds the feed URLs from a 32-character token, which is hashed for storage", () => {
    const token = newToken();
    expect(token).toMatch(/^[\w-]{32}$/);
    expect(hashToken(token)).toMatch(/^[0-9a-f]{64}$/);
    expect(buildFeedUrls("https://home.example", token)).toEqual({
      url: `https://home.example/api/v1/calendars/${token}.ics`,
      webcalUrl: `webcal://home.example/api/v1/calendars/${token}.ics`,
    });
  });
});
