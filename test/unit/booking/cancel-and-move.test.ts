/** Tests cancelling and moving a booking, and the refunds that result. */

import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import {
  cancel,
  checkMovable,
  move,
  previewCancel,
} from "../../../services/booking/bookings/decisions.ts";
import { applyPayment } from "../../../services/booking/bookings/payment.ts";
import {
  computeRefund,
  findNextRefundDrop,
  findRefundPercent,
} from "../../../services/booking/bookings/policy.ts";
import { ALWAYS_OPEN, bookable } from "../../support/bookable.ts";
import { codeOf } from "../../support/code-of.ts";
import {
  ann,
  booking,
  HOUR,
  inMs,
  MINUTE,
  manager,
  now,
  span,
} from "../../support/fixtures/booking-model.ts";

describe("cancellation", () => {
  const cancellation = [
    { hoursBefore: 24, refundPercent: 50 },
    { hoursBefore: 48, refundPercent: 100 },
  ];
  const paid = booking({ amount: 1_001, cancellation });
  it("the refund follows the booking's cancellation policy, exactly at each deadline", () => {
    const preview = (ms: number) =>
      previewCancel(paid, ann, new Date(span.from.getTime() - ms));
    expect(preview(48 * HOUR)).toEqual({
      refundPercent: 100,
      refundAmount: 1_001,
      until: inMs(0),
    });
    expect(preview(48 * HOUR - 1)).toMatchObject({
      refundPercent: 50,
      refundAmount: 501,
    });
    expect(preview(24 * HOUR - 1)).toEqual({
      refundPercent: 0,
      refundAmount: 0,
      until: null,
    });
    expect(
      previewCancel({ ...paid, status: "pending_payment" }, ann, now).refundAmount,
    ).toBe(0);
  });
  it("the refund equals the previewed amount", async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 72 * 60 }),
        fc.integer({ min: 0, max: 10_000 }),
        (minutes, amount) => {
          const pricedBooking = { ...paid, amount };
          const moment = new Date(span.from.getTime() - minutes * MINUTE);
          expect(cancel(pricedBooking, ann, undefined, moment).refundAmount).toBe(
            previewCancel(pricedBooking, ann, moment).refundAmount,
          );
        },
      ),
    );
  });
  it("a manager's cancellation refunds everything and requires a reason", () => {
    const afterStart = new Date(span.from.getTime() + MINUTE);
    expect(previewCancel(paid, manager, afterStart)).toMatchObject({
      refundPercent: 100,
      refundAmount: 1_001,
      until: null,
    });
    expect(codeOf(() => cancel(paid, manager, undefined, afterStart))).toBe(
      "CANCEL_REASON_MISSING",
    );
    expect(cancel(paid, manager, "A leak.", afterStart)).toMatchObject({
      status: "cancelled",
      refundAmount: 1_001,
      reason: "A leak.",
    });
  });
  it("a resident can't cancel a booking that has started or is completed", () => {
    expect(codeOf(() => cancel(paid, ann, undefined, span.from))).toBe("BOOKING_STARTED");
    expect(
      codeOf(() => cancel({ ...paid, status: "completed" }, ann, undefined, now)),
    ).toBe("ILLEGAL_BOOKING_STEP");
  });
  it("if the policy's refund rates decrease, a later cancellation never refunds more, and never more than the price", async () => {
    const tiers = fc.array(
      fc.record({ hoursBefore: fc.nat(100), refundPercent: fc.nat(100) }),
      { maxLength: 5 },
    );
    await fc.assert(
      fc.property(tiers, fc.nat(6_000), fc.nat(100_000), (policy, minutes, amount) => {
        const decreasingPolicy = policy.map((tier) => ({
          ...tier,
          refundPercent: Math.min(100, tier.hoursBefore),
        }));
        const moment = new Date(span.from.getTime() - minutes * MINUTE);
        const refund = computeRefund(
          amount,
          findRefundPercent(decreasingPolicy, span.from, moment),
        );
        expect(refund).toBeGreaterThanOrEqual(0);
        expect(refund).toBeLessThanOrEqual(amount);
        const drop = findNextRefundDrop(decreasingPolicy, span.from, moment);
        if (drop)
          expect(
            findRefundPercent(decreasingPolicy, span.from, new Date(drop.getTime() + 1)),
          ).toBeLessThanOrEqual(findRefundPercent(decreasingPolicy, span.from, moment));
      }),
    );
  });
});

describe("moving a booking", () => {
  const newSpan = { from: inMs(72 * HOUR), to: inMs(74 * HOUR), slots: 2 };
  it("moves a booking to a time with the same price, and rejects a move that changes the price", () => {
    const moved = move(booking(), bookable(), newSpan, ann, now);
    expect(moved).toMatchObject({
      from: newSpan.from,
      to: newSpan.to,
      status: "confirmed",
      version: 2,
    });
    const longer = { ...newSpan, to: inMs(75 * HOUR), slots: 3 };
    expect(
      codeOf(() =>
        move(booking({ amount: 20 }), bookable({ price: 10 }), longer, ann, now),
      ),
    ).toBe("MOVE_CHANGES_PRICE");
  });
  it.each([0, 20])(
    "a moved booking keeps its original price of %d even if the resource's price has changed",
    (amount) => {
      const moved = move(booking({ amount }), bookable({ price: 15 }), newSpan, ann, now);
      expect(moved).toMatchObject({ from: newSpan.from, amount });
    },
  );
  it("compares daily bookings by their number of days, even across a daylight saving change", () => {
    const flat = bookable({ unit: "day", openingHours: ALWAYS_OPEN, price: 5_000 });
    const days = (first, last) => ({
      from: new Date(first),
      to: new Date(last),
      slots: Math.round((Date.parse(last) - Date.parse(first)) / (24 * HOUR)),
    });
    const old = booking({
      ...days("2027-03-20T00:00+01:00", "2027-03-22T00:00+01:00"),
      amount: 8_000,
    });
    const moveTo = (last) =>
      move(old, flat, days("2027-03-27T00:00+01:00", last), ann, now);
    expect(moveTo("2027-03-29T00:00+02:00").amount).toBe(8_000);
    expect(codeOf(() => moveTo("2027-03-30T00:00+02:00"))).toBe("MOVE_CHANGES_PRICE");
  });
  it("a resident's move needs a new approval, but a manager's does not", () => {
    const approvalResource = bookable({ needsApproval: true });
    expect(move(booking(), approvalResource, newSpan, ann, now).status).toBe(
      "pending_approval",
    );
    expect(move(booking(), approvalResource, newSpan, manager, now).status).toBe(
      "confirmed",
    );
  });
  it("if a resident moves an unpaid booking that staff made, the booking needs approval after it is paid", () => {
    const approvalResource = bookable({ needsApproval: true });
    const unpaidBooking = booking({ status: "pending_payment", needsApproval: false });
    const statusWhenPaid = (actor) =>
      applyPayment(move(unpaidBooking, approvalResource, newSpan, actor, now), "p", now)
        .booking.status;
    expect(statusWhenPaid(ann)).toBe("pending_approval");
    expect(statusWhenPaid(manager)).toBe("confirmed");
  });
  it("the refund deadline follows the new time, even after a late move by staff", () => {
    const cancellation = [{ hoursBefore: 48, refundPercent: 100 }];
    const paid = booking({ cancellation, paymentId: "p" });
    const moveTime = inMs(47 * HOUR);
    const laterSpan = { from: inMs(200 * HOUR), to: inMs(202 * HOUR), slots: 2 };
    const refunds = [paid, move(paid, bookable(), laterSpan, manager, moveTime)].map(
      (candidate) => previewCancel(candidate, ann, moveTime).refundPercent,
    );
    expect(refunds).toEqual([0, 100]);
  });
  it("rejects moving a booking that has started or ended", () => {
    expect(codeOf(() => checkMovable(booking(), now))).toBe("");
    expect(codeOf(() => checkMovable(booking(), span.from))).toBe("BOOKING_STARTED");
    expect(codeOf(() => checkMovable(booking({ status: "checked_in" }), now))).toBe(
      "BOOKING_STARTED",
    );
    expect(codeOf(() => checkMovable(booking({ status: "expired" }), now))).toBe(
      "BOOKING_FINAL",
    );
  });
});
