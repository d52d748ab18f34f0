/** A corrected time zone: what people have read on the clock stays. */
import { describe, expect, it } from "@jest/globals";
import { newBooking } from "../../services/booking/bookings/decisions.ts";
import {
  shiftBookingTimes,
  shiftToZone,
} from "../../services/booking/resources/time-zone.ts";
import { ALWAYS_OPEN, bookable } from "../support/bookable.ts";

const span = (from: string, to: string) => ({ from: new Date(from), to: new Date(to) });
const iso = ({ from, to }: { from: Date; to: Date }) => [
  from.toISOString(),
  to.toISOString(),
];

describe("a corrected time zone", () => {
  it.each([
    // 19:00 in both, while only one of them has changed its clocks.
    ["2027-03-20T18:00:00Z", "America/New_York", "2027-03-20T23:00:00.000Z"],
    ["2027-03-29T17:00:00Z", "America/New_York", "2027-03-29T23:00:00.000Z"],
    // 02:30 does not exist there on that day.
    ["2027-03-14T01:30:00Z", "America/New_York", "2027-03-14T07:30:00.000Z"],
  ])("moves %s in Berlin to the same clock in %s", (from, zone, wanted) => {
    const hour = span(from, new Date(Date.parse(from) + 3_600_000).toISOString());
    const after = shiftToZone(hour, "Europe/Berlin", zone);
    expect(after.from.toISOString()).toBe(wanted);
    expect(Number(after.to) - Number(after.from)).toBe(3_600_000);
  });

  it("takes the check-in along, unless it would be over without anybody having had the chance", () => {
    const now = new Date("2027-03-01T09:00:00Z");
    const sauna = bookable({
      openingHours: ALWAYS_OPEN,
      checkIn: { opensMinutesBefore: 10, closesMinutesAfter: 15 },
    });
    const booker = { userId: "ann", unitId: "A1", staff: false, approved: false };
    const at = (from: string, to: string) =>
      newBooking("b", sauna, booker, { ...span(from, to), slots: 1 }, now);
    const toKyiv = (one: { from: Date; to: Date }) =>
      shiftToZone(one, "Europe/Berlin", "Europe/Kyiv");
    const later = shiftBookingTimes(
      at("2027-03-01T12:00Z", "2027-03-01T13:00Z"),
      toKyiv,
      now,
    );
    expect(iso(later)).toEqual(["2027-03-01T11:00:00.000Z", "2027-03-01T12:00:00.000Z"]);
    expect(later.checkIn).toEqual({
      opensAt: new Date("2027-03-01T10:50Z"),
      closesAt: new Date("2027-03-01T11:15Z"),
    });
    expect(
      shiftBookingTimes(at("2027-03-01T09:30Z", "2027-03-01T10:30Z"), toKyiv, now)
        .checkIn,
    ).toBeNull();
  });
});
