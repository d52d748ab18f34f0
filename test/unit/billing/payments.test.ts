/** Tests how a payment follows the state at its payment provider, and the rules for polling, refunds and disputes. */
import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import {
  applyRemoteState,
  cancelLocally,
  computeNextPollTime,
  decideNextPoll,
  findCancelReason,
  hasFinalStatus,
  MAX_DECLINES,
  MAX_POLLS,
} from "../../../services/billing/documents/card-payments/decisions.ts";
import {
  computeRefundableAmount,
  newPayment,
  type PaymentDoc,
} from "../../../services/billing/documents/card-payments/model.ts";
import type { RemotePayment } from "../../../services/billing/documents/card-payments/provider.ts";
import { paymentStates } from "../../../services/billing/documents/card-payments/states.ts";
import { findDifferences } from "../../../services/billing/features/ops/reconcile.ts";
import {
  allocateLostAmount,
  listDisputeStatusChanges,
} from "../../../services/billing/sources/card-settlement/dispute.ts";
import { newRefund } from "../../../services/billing/sources/card-settlement/refund.ts";

const MINUTE = 60_000;
const now = new Date("2027-01-01T12:00:00Z");
const later = (minutes: number): Date => new Date(now.getTime() + minutes * MINUTE);
const charge = {
  subject: { type: "booking" as const, id: "b" },
  payerId: "ann",
  buildingId: "house",
};
const createdPayment = newPayment(
  "p",
  { ...charge, amount: 1_200, currency: "EUR", expiresAt: later(15) },
  null,
  now,
);
const startedPayment: PaymentDoc = {
  ...createdPayment,
  provider: { name: "sandbox", ref: "pay_1" },
  status: "requires_action",
};
const paidPayment: PaymentDoc = { ...startedPayment, status: "succeeded", paidAt: now };
const remotePayment = (
  status: RemotePayment["status"],
  overrides: Partial<RemotePayment> = {},
): RemotePayment => ({
  ref: "pay_1",
  status,
  amount: 1_200,
  currency: "EUR",
  declines: 0,
  declined: null,
  fee: null,
  dispute: null,
  refunds: [],
  refundedAmount: 0,
  payUrl: null,
  clientSecret: null,
  ...overrides,
});

describe("payment status", () => {
  it("only legal transitions happen, whatever states the provider reports and in whatever order", async () => {
    const remoteState = fc.record({
      status: fc.constantFrom("requires_action", "processing", "succeeded", "cancelled"),
      declines: fc.integer({ min: 0, max: 9 }),
      minutes: fc.integer({ min: 0, max: 30 }),
    });
    await fc.assert(
      fc.property(
        fc.array(remoteState, { maxLength: 12 }),
        fc.boolean(),
        (remoteStates, withdrawn) => {
          let payment: PaymentDoc = withdrawn
            ? { ...startedPayment, withdrawn }
            : startedPayment;
          for (const { status, declines, minutes } of remoteStates) {
            const remote = remotePayment(status as RemotePayment["status"], {
              declines,
              declined: declines > 0 ? "No." : null,
            });
            const cancelReason = findCancelReason(payment, remote, later(minutes));
            const last = cancelReason
              ? { ...remote, status: "cancelled" as const }
              : remote;
            const next = applyRemoteState(payment, last, cancelReason, later(minutes));
            if (next.status !== payment.status)
              expect(paymentStates.steps[payment.status]).toContain(next.status);
            if (hasFinalStatus(payment)) expect(next).toBe(payment);
            expect([next.amount, next.currency, next.payerId]).toEqual([
              1_200,
              "EUR",
              "ann",
            ]);
            payment = next;
          }
        },
      ),
    );
  });

  it("cancels an unpaid payment that has expired, was withdrawn or was declined too often", () => {
    const waitingRemote = remotePayment("requires_action");
    expect(findCancelReason(startedPayment, waitingRemote, later(14))).toBeUndefined();
    expect(findCancelReason(startedPayment, waitingRemote, later(15))).toBe("expired");
    expect(
      findCancelReason({ ...startedPayment, withdrawn: true }, waitingRemote, now),
    ).toBe("cancelled");
    expect(
      findCancelReason(
        startedPayment,
        { ...waitingRemote, declines: MAX_DECLINES - 1 },
        now,
      ),
    ).toBeUndefined();
    expect(
      findCancelReason(startedPayment, { ...waitingRemote, declines: MAX_DECLINES }, now),
    ).toBe("declined");
    expect(
      findCancelReason({ ...startedPayment, status: "processing" }, waitingRemote, now),
    ).toBe("declined");
    for (const status of ["processing", "succeeded"] as const)
      expect(
        findCancelReason(startedPayment, remotePayment(status), later(60)),
      ).toBeUndefined();
    // The process that cancelled it at the provider may have crashed, or another poll may see the cancellation first.
    // The reason is therefore derived again.
    const cancelled = remotePayment("cancelled", { declines: MAX_DECLINES });
    expect(findCancelReason(startedPayment, cancelled, now)).toBe("declined");
    expect(
      findCancelReason(startedPayment, remotePayment("cancelled"), now),
    ).toBeUndefined();
  });

  it("a payment that succeeds just as it expires counts as paid, and an unpaid one is cancelled", () => {
    expect(
      applyRemoteState(startedPayment, remotePayment("succeeded"), "expired", later(15)),
    ).toMatchObject({
      status: "succeeded",
      failure: null,
    });
    expect(
      applyRemoteState(startedPayment, remotePayment("cancelled"), "expired", later(15))
        .failure?.code,
    ).toBe("expired");
    expect(cancelLocally(createdPayment, later(15))).toMatchObject({
      status: "cancelled",
      failure: { code: "expired" },
      version: 2,
    });
  });

  it("polls after 1, 5 and 30 minutes, then hourly, and shortly before and at the expiry", () => {
    const withoutExpiry = { expiresAt: null };
    expect(
      [0, 1, 2, 3, 9].map((pollCount) =>
        computeNextPollTime(withoutExpiry, pollCount, now),
      ),
    ).toEqual([1, 5, 30, 60, 60].map(later));
    expect(
      [0, 1, 2].map((pollCount) => computeNextPollTime(startedPayment, pollCount, now)),
    ).toEqual([1, 5, 14.5].map(later));
    expect(computeNextPollTime(startedPayment, 3, later(14.5))).toEqual(later(15));
    expect(computeNextPollTime(startedPayment, 0, later(15))).toEqual(later(16));
  });

  it("keeps polling a paid payment while its fee is unknown or a dispute is open", () => {
    const [known, unknown] = [{ fee: 12 }, { fee: null }];
    expect(decideNextPoll(startedPayment, unknown, 0, now)).toEqual(later(1));
    expect(decideNextPoll(paidPayment, known, 0, now)).toBeUndefined();
    expect(
      [0, 3, 4].map((pollCount) => decideNextPoll(paidPayment, unknown, pollCount, now)),
    ).toEqual([later(1), later(60), undefined]);
    expect(decideNextPoll({ ...paidPayment, dispute: "opened" }, known, 9, now)).toEqual(
      later(24 * 60),
    );
    expect(
      decideNextPoll({ ...startedPayment, status: "cancelled" }, unknown, 0, now),
    ).toBeUndefined();
  });
});

describe("long-running payments", () => {
  const [open, day] = [{ ...startedPayment, expiresAt: null }, 24 * 60];

  it("polls daily after the first day, and stops after the maximum number of polls", () => {
    const processingPayment: PaymentDoc = { ...open, status: "processing" };
    expect(decideNextPoll(processingPayment, { fee: null }, 27, now)).toEqual(later(day));
    for (const payment of [
      processingPayment,
      { ...paidPayment, dispute: "opened" as const },
    ])
      expect(decideNextPoll(payment, { fee: 12 }, MAX_POLLS, now)).toBeUndefined();
  });

  it("cancels a payment without an expiry after two weeks, unless it is processing", () => {
    expect(
      findCancelReason(open, remotePayment("requires_action"), later(14 * day - 1)),
    ).toBeUndefined();
    expect(
      findCancelReason(open, remotePayment("requires_action"), later(14 * day)),
    ).toBe("cancelled");
    expect(
      findCancelReason(open, remotePayment("processing"), later(14 * day)),
    ).toBeUndefined();
  });
});

describe("refunds", () => {
  it("a refund can't exceed the amount left to refund, and an unpaid or disputed payment can't be refunded", () => {
    const requestRefund = (payment: PaymentDoc, amount?: number) =>
      newRefund("r", payment, { key: "k", amount, reason: "goodwill" }, now);
    expect(requestRefund(paidPayment).amount).toBe(1_200);
    expect(requestRefund({ ...paidPayment, refundedAmount: 900 }, 300)).toMatchObject({
      amount: 300,
      status: "pending",
      attempt: 1,
    });
    const refusals: [PaymentDoc, number | undefined, string][] = [
      [{ ...paidPayment, refundedAmount: 900 }, 301, "REFUND_TOO_HIGH"],
      [{ ...paidPayment, refundedAmount: 1_200 }, undefined, "REFUND_TOO_HIGH"],
      [startedPayment, 1, "NOTHING_TO_REFUND"],
      [{ ...paidPayment, dispute: "opened" }, 1, "PAYMENT_DISPUTED"],
    ];
    for (const [payment, amount, code] of refusals)
      expect(() => requestRefund(payment, amount)).toThrow(
        expect.objectContaining({ code }),
      );
    expect(computeRefundableAmount({ ...paidPayment, refundedAmount: 900 })).toBe(300);
  });
});

describe("disputes", () => {
  it("catches up on each missed dispute status once, including a revised decision", () => {
    expect(listDisputeStatusChanges(null, "lost")).toEqual(["opened", "lost"]);
    expect(listDisputeStatusChanges("opened", "won")).toEqual(["won"]);
    expect(listDisputeStatusChanges("opened", "opened")).toEqual([]);
    expect(listDisputeStatusChanges("lost", "won")).toEqual(["won"]);
    expect(listDisputeStatusChanges("won", "opened")).toEqual(["opened"]);
  });
});

describe("chargebacks", () => {
  it("splits a chargeback into the payer's debt and a write-off, and the debt never exceeds the unrefunded amount", async () => {
    const sum = fc.integer({ min: 0, max: 1_200 });
    await fc.assert(
      fc.property(sum, sum, (refundedAmount, lostAmount) => {
        const chargeback = { kind: "chargeback" as const, offset: 0, writtenOff: 0 };
        const after = allocateLostAmount(
          { ...paidPayment, refundedAmount, chargeback },
          lostAmount,
        );
        expect((after.returnedAmount ?? 0) + after.chargeback.writtenOff).toBe(
          lostAmount,
        );
        expect(computeRefundableAmount(after)).toBe(
          Math.max(0, 1_200 - refundedAmount - lostAmount),
        );
        expect(allocateLostAmount(after, lostAmount)).toEqual(after);
        expect(allocateLostAmount(after, 0)).toMatchObject({
          returnedAmount: 0,
          chargeback,
        });
      }),
    );
  });
});

describe("reconciliation with the provider", () => {
  it("lists each differing field with both values", () => {
    expect(findDifferences(paidPayment, 0, remotePayment("succeeded"))).toEqual([]);
    const theirs = remotePayment("requires_action", { amount: 1_300, refundedAmount: 5 });
    expect(findDifferences(paidPayment, 0, theirs)).toEqual([
      { field: "status", ours: "succeeded", theirs: "requires_action" },
      { field: "amount", ours: "1200", theirs: "1300" },
      { field: "refundedAmount", ours: "0", theirs: "5" },
    ]);
  });
});
