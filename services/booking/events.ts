/** Publishes events of booking. */

import type { Tx } from "#backbone";
import { aggregateOf } from "#shared/fields";
import { REASONS } from "#shared/reasons";
import { type BookingDoc, RELEASED } from "./model.ts";
import type { BookableDoc } from "./resources/resource.ts";
import type { WaitingDoc } from "./waiting/waitlist-entry.ts";

export function publishResource(tx: Tx<"booking">, resource: BookableDoc): void {
  const { buildingId, name, kind, description, status, unit, price, currency, version } =
    resource;
  const hourlyPrice = unit === "hour" ? price : null;
  const about = {
    buildingId,
    name,
    kind,
    description,
    status,
    hourlyPrice,
    unit,
    price,
    currency,
    version,
  };
  tx.publish(
    "resource.updated",
    { resourceId: resource._id, ...about },
    { aggregateId: resource._id, aggregateVersion: version },
  );
}

const head = ({ _id, resourceId, resourceName, buildingId, version }: BookingDoc) => ({
  bookingId: _id,
  resourceId,
  resourceName,
  buildingId,
  version,
});
const spanOf = ({ from, to }: BookingDoc) => ({
  from: from.toISOString(),
  to: to.toISOString(),
});

export function publishCreated(
  tx: Tx<"booking">,
  booking: BookingDoc,
  userId: string,
): void {
  const { amount, currency, status } = booking;
  const holdExpiresAt = booking.holdExpiresAt?.toISOString() ?? null;
  const { bookedBy, seriesId } = booking;
  const made = {
    ...(bookedBy !== undefined && { bookedBy }),
    ...(seriesId !== undefined && { seriesId }),
  };
  tx.publish(
    "booking.created",
    {
      ...head(booking),
      userId,
      ...spanOf(booking),
      amount,
      currency,
      status,
      holdExpiresAt,
      ...made,
    },
    aggregateOf(booking),
  );
}

/** A single event for all bookings of a series. */
export function publishSeries(
  tx: Tx<"booking">,
  seriesId: string,
  made: readonly BookingDoc[],
  userId: string,
): void {
  const [first, last] = [made[0], made.at(-1)];
  if (!first || !last) return;
  const { resourceId, resourceName, buildingId, status } = first;
  const about = {
    seriesId,
    resourceId,
    resourceName,
    buildingId,
    userId,
    status,
    ...spanOf(first),
  };
  tx.publish(
    "booking_series.created",
    { ...about, lastFrom: last.from.toISOString(), count: made.length },
    { aggregateId: seriesId, aggregateVersion: 1 },
  );
}

export function publishOffer(
  tx: Tx<"booking">,
  entry: WaitingDoc,
  offeredUntil: Date,
): void {
  const { _id, resourceId, resourceName, buildingId, userId, from, to, version } = entry;
  const about = { waitingId: _id, resourceId, resourceName, buildingId, userId };
  const span = {
    from: from.toISOString(),
    to: to.toISOString(),
    offeredUntil: offeredUntil.toISOString(),
  };
  tx.publish(
    "booking.offered",
    { ...about, ...span },
    { aggregateId: _id, aggregateVersion: version },
  );
}

/** Publishes the change of status and, if it applies, the cancellation or check-in. */
export function publishStep(
  tx: Tx<"booking">,
  before: BookingDoc,
  after: BookingDoc,
  actorId: string,
  isBulk = false,
): void {
  const { userId, reason, amount, currency } = after;
  const about = { ...head(after), userId };
  const step = { reason, actorId, ...(isBulk && { isBulk }) };
  const isRefunded =
    RELEASED.includes(after.status) &&
    after.status !== "cancelled" &&
    after.status !== "no_show";
  const refund = isRefunded &&
    after.paymentId !== undefined && { refund: { amount, currency } };
  const span = { startsAt: after.from.toISOString(), endsAt: after.to.toISOString() };
  const status = { from: before.status, to: after.status };
  tx.publish(
    "booking.status_changed",
    { ...about, ...span, ...status, ...step, ...refund },
    aggregateOf(after),
  );
  if (after.status === "cancelled") {
    const refundAmount = after.refundAmount ?? 0;
    tx.publish(
      "booking.cancelled",
      { ...about, ...span, ...step, refundAmount, currency },
      aggregateOf(after),
    );
  } else if (isRefunded) publishRefundDue(tx, after, reason ?? REASONS.endedBeforeStart);
  if (after.status === "checked_in")
    tx.publish(
      "booking.checked_in",
      { ...about, at: tx.now.toISOString() },
      aggregateOf(after),
    );
}

/** Publishes a full refund if the booking was paid. */
export function publishRefundDue(
  tx: Tx<"booking">,
  booking: BookingDoc,
  reason: string,
  isLate = false,
): void {
  const { userId, paymentId, amount, currency } = booking;
  if (paymentId === undefined) return;
  tx.publish(
    "booking.refund_due",
    {
      ...head(booking),
      userId,
      paymentId,
      amount,
      currency,
      reason,
      ...(isLate && { isLate }),
    },
    aggregateOf(booking),
  );
}

export function publishMoved(
  tx: Tx<"booking">,
  before: BookingDoc,
  after: BookingDoc,
  actorId: string,
): void {
  const previous = {
    previousFrom: before.from.toISOString(),
    previousTo: before.to.toISOString(),
    ...(before.status === "pending_approval" && { stillAwaitsApproval: true }),
  };
  tx.publish(
    "booking.moved",
    { ...head(after), userId: after.userId, ...spanOf(after), ...previous, actorId },
    aggregateOf(after),
  );
  if (after.status !== before.status) publishStep(tx, before, after, actorId, true);
}
