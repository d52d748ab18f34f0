import type { Tx } from "#backbone";
import { findBuilding, findManagers } from "../directory/directory.ts";
import type { NotificationSubject } from "../model.ts";
import type { AddressedNotice } from "../planning/notify.ts";
import type { NoticeRules } from "../planning/notifying-handlers.ts";
import type { Slot } from "../templates/templates.ts";

const toSubject = (bookingId: string) => ({ type: "booking", id: bookingId }) as const;

/** Returns a booking's resource and times for a template, with the building's time zone, in which the times are shown. */
async function loadSlot(
  tx: Tx<"notifications">,
  { buildingId, resourceName }: { buildingId: string; resourceName: string },
  startsAt: string,
  endsAt: string,
): Promise<Slot> {
  const building = await findBuilding(tx, buildingId);
  return {
    resource: resourceName,
    startsAt,
    endsAt,
    timeZone: building?.timeZone ?? "UTC",
  };
}

async function buildApprovalNotices(
  tx: Tx<"notifications">,
  { buildingId, userId }: { buildingId: string; userId: string | null },
  variables: Slot,
  subject: NotificationSubject & { type: "booking" | "booking_series" },
): Promise<AddressedNotice[]> {
  const to = await findManagers(tx, buildingId);
  return [{ to, except: userId, template: "booking_to_approve", variables, subject }];
}

/**
 * A change to one of these statuses normally causes no notification. The booker knows of a check-in and of the
 * booking's end anyway, and a cancellation is handled through the event `booking.cancelled`.
 */
const SILENT_STATUSES = new Set(["cancelled", "checked_in", "completed"]);

export const onBooking = {
  "booking.created": async (event, tx) => {
    const { bookingId, userId, from, to, status, seriesId } = event.payload;
    // Bookings of a series are skipped, because `booking_series.created` causes one notification for all dates.
    if (seriesId !== undefined) return [];
    const slot = await loadSlot(tx, event.payload, from, to);
    const subject = toSubject(bookingId);
    const { amount, currency, holdExpiresAt: payBy } = event.payload;
    return [
      {
        to: [userId],
        template: "booking_created",
        variables: {
          ...slot,
          status,
          ...(amount > 0 && { price: { amount, currency } }),
          ...(payBy !== null && { payBy }),
        },
        subject,
      },
      ...(status === "pending_approval"
        ? await buildApprovalNotices(tx, event.payload, slot, subject)
        : []),
    ];
  },
  "booking_series.created": async (event, tx) => {
    const { seriesId, userId, from, to, lastFrom: lastAt, count, status } = event.payload;
    const slot = await loadSlot(tx, event.payload, from, to);
    const subject = { type: "booking_series", id: seriesId } as const;
    const variables = { ...slot, status, count, lastAt };
    return [
      {
        to: [userId],
        template: "booking_series_created",
        variables,
        subject,
      },
      ...(status === "pending_approval"
        ? await buildApprovalNotices(tx, event.payload, slot, subject)
        : []),
    ];
  },
  "booking.offered": async (event, tx) => {
    const { waitingId, userId, from, to, offeredUntil: until } = event.payload;
    const variables = { ...(await loadSlot(tx, event.payload, from, to)), until };
    return [
      {
        to: [userId],
        template: "booking_offered",
        variables,
        subject: { type: "waiting", id: waitingId },
      },
    ];
  },
  "booking.status_changed": async (event, tx) => {
    const {
      bookingId,
      userId,
      actorId,
      startsAt,
      endsAt,
      from,
      to: status,
      reason,
    } = event.payload;
    // If a person and not the system completed the booking, it was ended early, for example by staff. The booker is
    // then notified.
    const isEndedEarly = status === "completed" && !actorId.startsWith("system:");
    if (SILENT_STATUSES.has(status) && !isEndedEarly) return [];
    const slot = await loadSlot(tx, event.payload, startsAt, endsAt);
    const subject = toSubject(bookingId);
    const isPaid =
      from === "pending_payment" &&
      (status === "confirmed" || status === "pending_approval");
    const { refund } = event.payload;
    return [
      ...(status === "pending_approval"
        ? await buildApprovalNotices(tx, event.payload, slot, subject)
        : []),
      {
        to: [userId],
        except: actorId,
        template: "booking_status_changed",
        variables: { ...slot, status, reason, ...(refund && { refund }) },
        coveredBy: isPaid && "invoice_issued",
        subject,
      },
    ];
  },
  "booking.kept": async (event, tx) => {
    const { bookingId, userId, actorId, startsAt, endsAt, status, reason } =
      event.payload;
    const slot = await loadSlot(tx, event.payload, startsAt, endsAt);
    return [
      {
        to: [userId],
        except: actorId,
        template: "booking_status_changed",
        variables: { ...slot, status, reason, isClosed: true },
        subject: toSubject(bookingId),
      },
    ];
  },
  "booking.reopened": async ({ payload }, tx) => {
    const { bookingId, userId, actorId, startsAt, endsAt, status } = payload;
    const slot = await loadSlot(tx, payload, startsAt, endsAt);
    return [
      {
        to: [userId],
        except: actorId,
        template: "booking_status_changed",
        variables: { ...slot, status, reason: null, isReopened: true },
        subject: toSubject(bookingId),
      },
    ];
  },
  "booking.moved": async (event, tx) => {
    const { bookingId, userId, actorId, from, to, stillAwaitsApproval } = event.payload;
    if (userId === null || (userId === actorId && !stillAwaitsApproval)) return [];
    const variables = await loadSlot(tx, event.payload, from, to);
    if (userId === actorId)
      return buildApprovalNotices(tx, event.payload, variables, toSubject(bookingId));
    return [
      {
        to: [userId],
        template: "booking_moved",
        variables,
        subject: toSubject(bookingId),
      },
    ];
  },
  /** Notifies the booker. A booker who cancelled the booking themselves is notified only if they get a refund. */
  "booking.cancelled": async (event, tx) => {
    const {
      bookingId,
      userId,
      actorId,
      startsAt,
      endsAt,
      reason,
      refundAmount,
      currency,
    } = event.payload;
    if (userId === null || (userId === actorId && refundAmount === 0)) return [];
    const refund = refundAmount > 0 ? { amount: refundAmount, currency } : null;
    const variables = {
      ...(await loadSlot(tx, event.payload, startsAt, endsAt)),
      reason,
      refund,
    };
    return [
      {
        to: [userId],
        template: "booking_cancelled",
        variables,
        subject: toSubject(bookingId),
      },
    ];
  },
} satisfies Partial<NoticeRules>;
