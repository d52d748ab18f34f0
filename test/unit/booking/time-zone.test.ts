/** Tests that bookings keep their local clock time when a building's time zone is corrected. */
import { describe, expect, it } from "@jest/globals";
import { newBooking } from "../../../services/booking/bookings/decisions.ts";
import {
  shiftBookingTimes,
  shiftToZone,
} from "../../../services/booking/resources/time-zone.ts";
import { ALWAYS_OPEN, bookable } from "../../support/bookable.ts";

const span = (from: string, to: string) => ({ from: new Date(from), to: new Date(to) });
const iso = ({ from, to }: { from: Date; to: Date }) => [
  from.toISOString(),
  to.toISOString(),
];

describe("correcting a building's time zone", () => {
  it.each([
    // 19:00 in both zones. On 20 March only New York is on summer time, and on 29 March both are.
    ["2027-03-20T18:00:00Z", "America/New_York", "2027-03-20T23:00:00.000Z"],
    ["2027-03-29T17:00:00Z", "America/New_York", "2027-03-29T23:00:00.000Z"],
    // 02:30 does not exist in New York on that day, so the booking moves to 03:30.
    ["2027-03-14T01:30:00Z", "America/New_York", "2027-03-14T07:30:00.000Z"],
  ])("a booking at %s in Berlin keeps its local time in %s", (from, zone, expected) => {
    const hour = span(from, new Date(Date.parse(from) + 3_600_000).toISOString());
    const after = shiftToZone(hour, "Europe/Berlin", zone);
    expect(after.from.toISOString()).toBe(expected);
    expect(Number(after.to) - Number(after.from)).toBe(3_600_000);
  });

  it("shifts the check-in window too, and drops it if it would already be over", () => {
    const now = new Date("2027-03-01T09:00:00Z");
    const sauna = bookable({
      openingHours: ALWAYS_OPEN,
      checkIn: { opensMinutesBefore: 10, closesMinutesAfter: 15 },
    });
    const booker = { userId: "ann", unitId: "A1", isStaff: false, isPreApproved: false };
    const bookingAt = (from: string, to: string) =>
      newBooking("b", sauna, booker, { ...span(from, to), slots: 1 }, now);
    const toKyiv = (bookedSpan: { from: Date; to: Date }) =>
      shiftToZone(bookedSpan, "Europe/Berlin", "Europe/Kyiv");
    const later = shiftBookingTimes(
      bookingAt("2027-03-01T12:00Z", "2027-03-01T13:00Z"),
      toKyiv,
      now,
    );
    expect(iso(later)).toEqual(["2027-03-01T11:00:00.000Z", "2027-03-01T12:00:00.000Z"]);
    expect(later.checkIn).toEqual({
      opensAt: new Date("2027-03-01T10:50Z"),
      closesAt: new Date("2027-03-01T11:15Z"),
    });
    expect(
      shiftBookingTimes(bookingAt("2027-03-01T09:30Z", "2027-03-01T10:30Z"), toKyiv, now)
        .checkIn,
    ).toBeNull();
  });
});
