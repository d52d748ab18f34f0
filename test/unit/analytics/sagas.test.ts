/** Tests how booking and job sagas are shown to operators: their steps, what they wait for, and when they are stuck. */
import { describe, expect, it } from "@jest/globals";
import type { PayloadOf } from "#shared/contract";
import { createRegistry } from "#shared/domain/registry";
import type { EventDoc } from "../../../services/analytics/event-doc.ts";
import { buildEventDoc } from "../../../services/analytics/model.ts";
import { computeSagaStates } from "../../../services/analytics/saga/saga-state.ts";
import { buildTimeline } from "../../../services/analytics/saga/story.ts";
import { contracts } from "../../../services/contracts.ts";

const registry = createRegistry(contracts);
const BOOKING = "01932b6e-7c00-7000-8000-000000000001";
const QUOTE = "01932b6e-7c00-7000-8000-000000000002";
const ID = "01932b6e-7c00-7000-8000-000000000003";
const at = (minute: number): Date => new Date(Date.UTC(2027, 2, 1, 9, minute));
const iso = (minute: number): string => at(minute).toISOString();

type SagaEventType =
  | "booking.created"
  | "booking.status_changed"
  | "payment.initiated"
  | "payment.succeeded"
  | "payment.failed"
  | "quote.requested"
  | "quote.accepted"
  | "job.status_changed"
  | "job.refused"
  | "intervention.made"
  | "refund.issued";
function loggedEvent<K extends SagaEventType>(
  minute: number,
  eventType: K,
  payload: Partial<PayloadOf<K>>,
): EventDoc {
  const { def } = registry.event(eventType) ?? {};
  if (!def) throw new Error(`${eventType} is no event.`);
  const envelope = {
    eventId: `${eventType}-${minute}`,
    version: "v1" as const,
    timestamp: at(minute),
    meta: { actorId: "olga" },
  };
  return buildEventDoc({ ...envelope, eventType, payload }, def, at(minute));
}
const money = { amount: 1_000, currency: "EUR" };
const bookingPayment = { subject: { type: "booking", id: BOOKING }, ...money } as const;
const quotePayment = { subject: { type: "quote", id: QUOTE }, ...money } as const;
const bookingEvents = [
  loggedEvent(0, "booking.created", {
    bookingId: BOOKING,
    status: "pending_payment",
    holdExpiresAt: iso(15),
    from: iso(600),
  }),
  loggedEvent(1, "payment.initiated", { ...bookingPayment, expiresAt: iso(15) }),
];

describe("a booking's saga", () => {
  it("the saga waits for the payment until the reservation expires, and counts as stuck ten minutes later", () => {
    const story = buildTimeline(`booking/${BOOKING}`, bookingEvents, at(5));
    expect(story).toMatchObject({
      kind: "booking",
      state: "running",
      waitsFor: { by: "customer", until: iso(15) },
    });
    expect(story.steps.map(({ eventType }) => eventType)).toEqual([
      "booking.created",
      "payment.initiated",
    ]);
    expect(buildTimeline(`booking/${BOOKING}`, bookingEvents, at(24)).state).toBe(
      "running",
    );
    expect(buildTimeline(`booking/${BOOKING}`, bookingEvents, at(26)).state).toBe(
      "stuck",
    );
  });

  it("a paid and confirmed booking is done, and an unpaid one shows a failed and a compensated step", () => {
    const paid = loggedEvent(2, "payment.succeeded", bookingPayment);
    const statusChange = (to: "confirmed" | "expired") =>
      loggedEvent(3, "booking.status_changed", {
        bookingId: BOOKING,
        from: "pending_payment",
        to,
        reason: null,
        startsAt: iso(600),
      });
    expect(
      buildTimeline(
        `booking/${BOOKING}`,
        [...bookingEvents, paid, statusChange("confirmed")],
        at(99),
      ).state,
    ).toBe("done");
    const failed = loggedEvent(2, "payment.failed", {
      ...bookingPayment,
      code: "expired",
      reason: "It was not paid in time.",
    });
    const ended = buildTimeline(
      `booking/${BOOKING}`,
      [...bookingEvents, failed, statusChange("expired")],
      at(99),
    );
    expect(ended.steps.map(({ outcome }) => outcome)).toEqual([
      "ok",
      "ok",
      "failed",
      "compensated",
    ]);
  });
});

describe("a marketplace job's saga", () => {
  const statusChange = (
    minute: number,
    from: PayloadOf<"job.status_changed">["from"],
    to: typeof from,
    refundAmount = 0,
  ) =>
    loggedEvent(minute, "job.status_changed", {
      quoteId: QUOTE,
      from,
      to,
      reason: null,
      endsAt: iso(600),
      refundAmount,
    });
  const jobEvents = [
    loggedEvent(0, "quote.requested", { quoteId: QUOTE }),
    loggedEvent(1, "quote.accepted", {
      quoteId: QUOTE,
      offerVersion: 2,
      payBefore: iso(16),
    }),
    loggedEvent(2, "payment.succeeded", quotePayment),
    statusChange(3, "payment_pending", "booked"),
  ];

  it("names who has to act next, and by when", () => {
    expect(buildTimeline(`job/${QUOTE}`, jobEvents, at(4)).waitsFor).toEqual({
      for: "the work",
      by: "provider",
      until: iso(600 + 14 * 24 * 60),
    });
    const delivered = buildTimeline(
      `job/${QUOTE}`,
      [...jobEvents, statusChange(5, "booked", "delivered")],
      at(6),
    );
    expect(delivered.waitsFor).toMatchObject({ by: "customer" });
  });

  it("the saga of a cancelled job is done, whether the refund comes earlier, later or never", () => {
    const cancelled = statusChange(5, "booked", "cancelled", 500);
    const refunded = (minute: number) =>
      loggedEvent(minute, "refund.issued", quotePayment);
    for (const end of [[cancelled], [refunded(4), cancelled], [cancelled, refunded(7)]])
      expect(
        buildTimeline(`job/${QUOTE}`, [...jobEvents, ...end], at(999)),
      ).toMatchObject({
        state: "done",
        waitsFor: null,
      });
  });

  it("the stored state follows the newest step, whatever the order of the events", () => {
    const [, accepted, , step3] = jobEvents as [EventDoc, EventDoc, EventDoc, EventDoc];
    const expected = [{ _id: `job/${QUOTE}`, until: at(600 + 14 * 24 * 60), at: at(3) }];
    expect(computeSagaStates([accepted, step3])).toMatchObject(expected);
    expect(computeSagaStates([step3, accepted])).toMatchObject(expected);
  });
});

it("an unrelated event belongs to no saga", () => {
  const { def } = registry.event("user.deleted") ?? {};
  if (!def) throw new Error("user.deleted is no event.");
  const envelope = { eventId: ID, version: "v1" as const, timestamp: at(0), meta: {} };
  expect(
    buildEventDoc(
      { ...envelope, eventType: "user.deleted", payload: { userId: ID } },
      def,
      at(0),
    ).sagaId,
  ).toBeNull();
});

it("if a payment booked no job, its saga is done without waiting for the refund", () => {
  const rejected = loggedEvent(5, "job.refused", { quoteId: QUOTE, reason: "Too late." });
  expect(buildTimeline(`job/${QUOTE}`, [rejected], at(99)).state).toBe("done");
});
