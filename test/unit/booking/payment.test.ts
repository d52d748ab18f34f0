/** Tests how a payment changes its booking, and which endings of a booking cause a refund. */
import { describe, expect, it } from "@jest/globals";
import type { Tx } from "#backbone";
import { newBooking } from "../../../services/booking/bookings/decisions.ts";
import {
  applyPayment,
  applyPaymentFailure,
} from "../../../services/booking/bookings/payment.ts";
import { publishStatusChange } from "../../../services/booking/events.ts";
import {
  type BookingDoc,
  type BookingStatus,
  changeStatus,
} from "../../../services/booking/model.ts";
import { bookable } from "../../support/bookable.ts";

const now = new Date("2027-03-01T09:00:00Z");
const span = {
  from: new Date("2027-03-03T09:00:00Z"),
  to: new Date("2027-03-03T10:00:00Z"),
  slots: 1,
};
const ann = { userId: "ann", unitId: "unit", isStaff: false, isPreApproved: false };
const unpaidBooking = (rules: object = {}): BookingDoc =>
  newBooking("id", bookable({ price: 500, ...rules }), ann, span, now);
const paidBooking = (status: BookingStatus): BookingDoc => ({
  ...unpaidBooking(),
  status,
  paymentId: "p",
});

describe("payment of a booking", () => {
  it("a payment confirms the reserved booking, or moves it on to approval if approval is required", () => {
    expect(applyPayment(unpaidBooking(), "p", now)).toMatchObject({
      isLate: false,
      booking: { status: "confirmed", paymentId: "p" },
    });
    const result = applyPayment(unpaidBooking({ needsApproval: true }), "p", now);
    expect(result).toMatchObject({
      isLate: false,
      booking: { status: "pending_approval" },
    });
  });

  it("a booking expires if its payment event arrives after the check-in window or the booked time has passed", () => {
    const checkIn = { opensMinutesBefore: 10, closesMinutesAfter: 15 };
    const paidAfter = (minutes, rules) =>
      applyPayment(
        unpaidBooking(rules),
        "p",
        new Date(span.from.getTime() + minutes * 60_000),
      ).booking;
    expect(paidAfter(14, { checkIn }).status).toBe("confirmed");
    expect(paidAfter(15, { checkIn })).toMatchObject({
      status: "expired",
      paymentId: "p",
    });
    expect(paidAfter(59).status).toBe("confirmed");
    expect(paidAfter(60)).toMatchObject({ status: "expired", paymentId: "p" });
  });

  it("a payment counts as late if its booking is expired, cancelled, rejected or already paid", () => {
    for (const status of ["expired", "cancelled", "rejected"] as const) {
      const lateResult = applyPayment({ ...unpaidBooking(), status }, "p", now);
      expect(lateResult).toMatchObject({
        isLate: true,
        booking: { status, paymentId: "p" },
      });
      expect(lateResult && applyPayment(lateResult.booking, "p", now)).toBeUndefined();
    }
    expect(applyPayment(paidBooking("confirmed"), "another", now)).toMatchObject({
      isLate: true,
    });
  });

  it("a failed payment expires the booking, unless the booking is already paid", () => {
    expect(applyPaymentFailure(unpaidBooking(), "No.", now)).toMatchObject({
      status: "expired",
      reason: "No.",
    });
    expect(applyPaymentFailure(paidBooking("confirmed"), "No.", now)).toBeUndefined();
  });
});

describe("refunds when a booking ends", () => {
  /** Changes the booking's status, and returns the refunds that the published events announce. */
  const listRefunds = (before: BookingDoc, to: BookingStatus): unknown[] => {
    const refunds: unknown[] = [];
    const publish = (
      type: string,
      { amount, refundAmount }: { amount?: number; refundAmount?: number },
    ) => {
      if (type === "booking.refund_due") refunds.push(["all of it", amount]);
      if (type === "booking.cancelled") refunds.push(["by its policy", refundAmount]);
    };
    const after = {
      ...changeStatus(before, to, null, now),
      ...(to === "cancelled" && { refundAmount: 250 }),
    };
    publishStatusChange(
      { publish, now } as unknown as Tx<"booking">,
      before,
      after,
      "system:booking",
    );
    return refunds;
  };

  it("refunds in full on rejection or expiry, by policy on cancellation, and nothing after a no-show", () => {
    expect(listRefunds(paidBooking("pending_approval"), "rejected")).toEqual([
      ["all of it", 500],
    ]);
    expect(listRefunds(paidBooking("pending_approval"), "expired")).toEqual([
      ["all of it", 500],
    ]);
    expect(listRefunds(paidBooking("confirmed"), "cancelled")).toEqual([
      ["by its policy", 250],
    ]);
    expect(listRefunds(paidBooking("confirmed"), "no_show")).toEqual([]);
    expect(listRefunds(paidBooking("confirmed"), "completed")).toEqual([]);
    expect(listRefunds(unpaidBooking(), "expired")).toEqual([]);
  });
});
