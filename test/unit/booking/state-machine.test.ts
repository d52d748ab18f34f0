/** Tests the state machine of bookings, approval, check-in and the calendar file. */

import { describe, expect, it } from "@jest/globals";
import {
  checkIn,
  decideApproval,
  newBooking,
} from "../../../services/booking/bookings/decisions.ts";
import { renderIcs } from "../../../services/booking/feeds/ics.ts";
import {
  type BookingStatus,
  changeStatus,
  computeQuotaWeek,
  getNextTransition,
  RELEASED_STATUSES,
  toBooker,
} from "../../../services/booking/model.ts";
import { bookingStates } from "../../../services/booking/states.ts";
import { bookable } from "../../support/bookable.ts";
import { codeOf } from "../../support/code-of.ts";
import {
  booker,
  booking,
  inMs,
  MINUTE,
  manager,
  now,
  span,
} from "../../support/fixtures/booking-model.ts";

const TRANSITIONS = bookingStates.steps;

describe("a new booking", () => {
  it("a free booking is confirmed at once, and others wait for approval or payment", () => {
    const status = (rules: object, by = booker) =>
      newBooking("id", bookable(rules), by, span, now).status;
    expect(status({})).toBe("confirmed");
    expect(status({ needsApproval: true })).toBe("pending_approval");
    expect(status({ needsApproval: true }, toBooker(manager, "house"))).toBe("confirmed");
    expect(status({ price: 500, needsApproval: true })).toBe("pending_payment");
  });
  it("a booking is priced by its length, and is reserved for 15 minutes or until it starts", () => {
    const createBooking = (rules: object, bookedSpan = span) =>
      newBooking("id", bookable(rules), booker, bookedSpan, now);
    expect(createBooking({ price: 999, slotMinutes: 30 }).amount).toBe(999);
    expect(createBooking({ price: 999, slotMinutes: 20 }).amount).toBe(666);
    expect(createBooking({ price: 999, unit: "day" }).amount).toBe(1_998);
    expect(createBooking({ price: 1 }).holdExpiresAt).toEqual(inMs(15 * MINUTE));
    expect(
      createBooking({ price: 1 }, { ...span, from: inMs(5 * MINUTE) }).holdExpiresAt,
    ).toEqual(inMs(5 * MINUTE));
    expect(createBooking({}).holdExpiresAt).toBeNull();
  });
});

describe("booking state machine", () => {
  const statuses = Object.keys(TRANSITIONS) as BookingStatus[];
  it("allows exactly the transitions in the table, and lists the legal ones in the error", () => {
    for (const from of statuses)
      for (const to of statuses) {
        const applyTransition = () =>
          changeStatus(booking({ status: from }), to, null, now);
        if (TRANSITIONS[from].includes(to))
          expect(applyTransition()).toMatchObject({ status: to, version: 2 });
        else
          expect(applyTransition).toThrow(
            expect.objectContaining({
              code: "ILLEGAL_BOOKING_STEP",
              data: { legal: TRANSITIONS[from] },
            }),
          );
      }
    const finalStatuses = statuses.filter((status) => TRANSITIONS[status].length === 0);
    expect(finalStatuses).toEqual([
      "completed",
      "cancelled",
      "rejected",
      "expired",
      "no_show",
    ]);
    for (const status of RELEASED_STATUSES) expect(finalStatuses).toContain(status);
  });
  it("every non-final status has a legal automatic transition", () => {
    for (const status of statuses)
      for (const window of [null, { opensAt: now, closesAt: span.to }]) {
        const transition = getNextTransition(booking({ status, checkIn: window }));
        expect(transition !== undefined).toBe(TRANSITIONS[status].length > 0);
        if (transition) expect(TRANSITIONS[status]).toContain(transition.to);
      }
  });
  it("a cancelled, rejected or expired booking does not count against the weekly quota, but a no-show does", () => {
    const getQuotaAfter = (to: BookingStatus, from: BookingStatus) =>
      changeStatus(booking({ status: from, quota: "q" }), to, null, now).quota;
    expect(getQuotaAfter("cancelled", "confirmed")).toBeUndefined();
    expect(getQuotaAfter("rejected", "pending_approval")).toBeUndefined();
    expect(getQuotaAfter("expired", "pending_payment")).toBeUndefined();
    expect(getQuotaAfter("no_show", "confirmed")).toBe("q");
    expect(getQuotaAfter("completed", "checked_in")).toBe("q");
    const week = (text: string) =>
      computeQuotaWeek(bookable(), { userId: "ann", unitId: "A1" }, new Date(text));
    const [last, first] = [week("2027-01-03T22:59:00Z"), week("2027-01-03T23:00:00Z")];
    expect([last.week, first.week, last.prefix]).toEqual([
      "2026-W53",
      "2027-W01",
      "sauna/ann/2026-W53/",
    ]);
  });
  it("a household quota is counted per unit, or per user for a user without a unit", () => {
    const prefix = (unitId: string | null) =>
      computeQuotaWeek(
        bookable({ quotaPer: "household" }),
        { userId: "ann", unitId },
        now,
      ).prefix;
    expect([prefix("A1"), prefix(null)]).toEqual([
      "sauna/A1/2027-W09/",
      "sauna/ann/2027-W09/",
    ]);
  });
});

describe("approval", () => {
  it("only a booking that waits for approval can be approved or rejected", () => {
    const waiting = booking({ status: "pending_approval" });
    expect(decideApproval(waiting, "confirmed", null, now).status).toBe("confirmed");
    expect(decideApproval(waiting, "rejected", "Closed.", now)).toMatchObject({
      status: "rejected",
      reason: "Closed.",
    });
    for (const status of ["pending_payment", "confirmed", "cancelled"] as const)
      expect(
        codeOf(() => decideApproval(booking({ status }), "confirmed", null, now)),
      ).toBe("NOT_WAITING_FOR_APPROVAL");
  });
});

describe("check-in", () => {
  const rules = bookable({ checkIn: { opensMinutesBefore: 10, closesMinutesAfter: 20 } });
  const booked = newBooking("id", rules, booker, span, now);
  const at = (minutes: number) => new Date(span.from.getTime() + minutes * MINUTE);
  it("check-in is possible only within its window, which closes at the booking's end at the latest", () => {
    expect(codeOf(() => checkIn(booked, at(-11)))).toBe("CHECK_IN_TOO_EARLY");
    expect(checkIn(booked, at(-10)).status).toBe("checked_in");
    expect(codeOf(() => checkIn(booked, at(20)))).toBe("CHECK_IN_CLOSED");
    expect(codeOf(() => checkIn(booking(), at(0)))).toBe("CHECK_IN_NOT_NEEDED");
    expect(codeOf(() => checkIn({ ...booked, status: "cancelled" }, at(0)))).toBe(
      "ILLEGAL_BOOKING_STEP",
    );
    const long = bookable({
      checkIn: { opensMinutesBefore: 0, closesMinutesAfter: 600 },
    });
    expect(newBooking("id", long, booker, span, now).checkIn?.closesAt).toEqual(span.to);
  });
  it("a booking without the required check-in becomes a no-show when the window closes", () => {
    expect(getNextTransition(booked)).toMatchObject({ to: "no_show", at: at(20) });
    expect(getNextTransition(checkIn(booked, at(0)))).toMatchObject({
      to: "completed",
      at: span.to,
    });
    expect(getNextTransition(booking())).toMatchObject({ to: "completed", at: span.to });
  });
});

describe("the calendar file", () => {
  it("follows RFC 5545: CRLF, lines of at most 75 bytes, escaped text and UTC times", () => {
    const text = renderIcs(
      booking({ resourceName: `Sauna; with, ${"ä".repeat(80)}`, version: 3 }),
    );
    expect(
      text
        .split("\r\n")
        .every((line) => Buffer.byteLength(line) <= 75 && !line.includes("\n")),
    ).toBe(true);
    const unfolded = text.replace(/\r\n[ \t]/g, "");
    expect(unfolded).toMatch(/^BEGIN:VCALENDAR\r\nVERSION:2\.0\r\nPRODID:/);
    expect(unfolded).toContain("\r\nUID:id\r\nSEQUENCE:2\r\n");
    expect(unfolded).toContain(
      "\r\nDTSTART:20270303T090000Z\r\nDTEND:20270303T110000Z\r\n",
    );
    expect(unfolded).toContain(`SUMMARY:Sauna\\; with\\, ${"ä".repeat(80)}`);
    expect(unfolded).toContain("STATUS:CONFIRMED");
    expect(renderIcs(booking({ status: "no_show" }))).toContain("STATUS:CANCELLED");
    expect(renderIcs(booking({ status: "pending_approval" }))).toContain(
      "STATUS:TENTATIVE",
    );
  });
});
