/** Publishes the events of the booking service. */

import type { Tx } from "#backbone";
import { aggregateOf } from "#shared/fields";
import { REASONS } from "#shared/reasons";
import { type BookingDoc, RELEASED_STATUSES } from "./model.ts";
import type { BookableResourceDoc } from "./resources/resource.ts";
import type { WaitlistEntryDoc } from "./waiting/waitlist-entry.ts";

export function publishResource(tx: Tx<"booking">, resource: BookableResourceDoc): void {
  const { buildingId, name, kind, description, status, unit, price, currency, version } =
    resource;
  const hourlyPrice = unit === "hour" ? price : null;
  const fields = {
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
    { resourceId: resource._id, ...fields },
    { aggregateId: resource._id, aggregateVersion: version },
  );
}

const toBookingFields = ({
  _id,
  resourceId,
  resourceName,
  buildingId,
  version,
}: BookingDoc) => ({
  bookingId: _id,
  resourceId,
  resourceName,
  buildingId,
  version,
});
const formatSpan = ({ from, to }: BookingDoc) => ({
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
  const optionalFields = {
    ...(bookedBy !== undefined && { bookedBy }),
    ...(seriesId !== undefined && { seriesId }),
  };
  tx.publish(
    "booking.created",
    {
      ...toBookingFields(booking),
      userId,
      ...formatSpan(booking),
      amount,
      currency,
      status,
      holdExpiresAt,
      ...optionalFields,
    },
    aggregateOf(booking),
  );
}

/** Publishes one `booking_series.created` event for all bookings of a new series. */
export function publishSeries(
  tx: Tx<"booking">,
  seriesId: string,
  seriesBookings: readonly BookingDoc[],
  userId: string,
): void {
  const [first, last] = [seriesBookings[0], seriesBookings.at(-1)];
  if (!first || !last) return;
  const { resourceId, resourceName, buildingId, status } = first;
  const fields = {
    seriesId,
    resourceId,
    resourceName,
    buildingId,
    userId,
    status,
    ...formatSpan(first),
  };
  tx.publish(
    "booking_series.created",
    { ...fields, lastFrom: last.from.toISOString(), count: seriesBookings.length },
    { aggregateId: seriesId, aggregateVersion: 1 },
  );
}

export function publishOffer(
  tx: Tx<"booking">,
  entry: WaitlistEntryDoc,
  offeredUntil: Date,
): void {
  const { _id, resourceId, resourceName, buildingId, userId, from, to, version } = entry;
  const fields = { waitingId: _id, resourceId, resourceName, buildingId, userId };
  const span = {
    from: from.toISOString(),
    to: to.toISOString(),
    offeredUntil: offeredUntil.toISOString(),
  };
  tx.publish(
    "booking.offered",
    { ...fields, ...span },
    { aggregateId: _id, aggregateVersion: version },
  );
}

/**
 * Publishes `booking.status_changed`. Depending on the new status, it also publishes `booking.cancelled`,
 * `booking.refund_due` or `booking.checked_in`.
 */
export function publishStatusChange(
  tx: Tx<"booking">,
  before: BookingDoc,
  after: BookingDoc,
  actorId: string,
  isBulk = false,
): void {
  const { userId, reason, amount, currency } = after;
  const fields = { ...toBookingFields(after), userId };
  const changeFields = { reason, actorId, ...(isBulk && { isBulk }) };
  const isRefunded =
    RELEASED_STATUSES.includes(after.status) &&
    after.status !== "cancelled" &&
    after.status !== "no_show";
  const refund = isRefunded &&
    after.paymentId !== undefined && { refund: { amount, currency } };
  const span = { startsAt: after.from.toISOString(), endsAt: after.to.toISOString() };
  const status = { from: before.status, to: after.status };
  tx.publish(
    "booking.status_changed",
    { ...fields, ...span, ...status, ...changeFields, ...refund },
    aggregateOf(after),
  );
  if (after.status === "cancelled") {
    const refundAmount = after.refundAmount ?? 0;
    tx.publish(
      "booking.cancelled",
      { ...fields, ...span, ...changeFields, refundAmount, currency },
      aggregateOf(after),
    );
  } else if (isRefunded) publishRefundDue(tx, after, reason ?? REASONS.endedBeforeStart);
  if (after.status === "checked_in")
    tx.publish(
      "booking.checked_in",
      { ...fields, at: tx.now.toISOString() },
      aggregateOf(after),
    );
}

/**
 * Publishes `booking.refund_due`, which makes billing refund the full price. Does nothing if the booking was not paid.
 */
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
      ...toBookingFields(booking),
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

const toClosureFields = (booking: BookingDoc, actorId: string) => ({
  ...toBookingFields(booking),
  userId: booking.userId,
  startsAt: booking.from.toISOString(),
  endsAt: booking.to.toISOString(),
  status: booking.status,
  actorId,
  isBulk: true,
});

export function publishKept(
  tx: Tx<"booking">,
  booking: BookingDoc,
  reason: string | null,
  actorId: string,
): void {
  const fields = { ...toClosureFields(booking, actorId), reason };
  tx.publish("booking.kept", fields, { aggregateId: booking._id });
}

export function publishReopened(
  tx: Tx<"booking">,
  booking: BookingDoc,
  actorId: string,
): void {
  const fields = toClosureFields(booking, actorId);
  tx.publish("booking.reopened", fields, { aggregateId: booking._id });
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
    {
      ...toBookingFields(after),
      userId: after.userId,
      ...formatSpan(after),
      ...previous,
      actorId,
    },
    aggregateOf(after),
  );
  if (after.status !== before.status)
    publishStatusChange(tx, before, after, actorId, true);
}
