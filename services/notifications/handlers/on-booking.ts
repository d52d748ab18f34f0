import type { Tx } from "#backbone";
import { findBuilding, managersOf } from "../directory/directory.ts";
import type { Subject } from "../model.ts";
import type { AddressedNotice } from "../planning/notify.ts";
import type { Rules } from "../planning/notifying-handlers.ts";
import type { Slot } from "../templates/templates.ts";

const about = (bookingId: string) => ({ type: "booking", id: bookingId }) as const;

/** Times are shown in the building's time zone. */
async function slotOf(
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

async function toApprove(
  tx: Tx<"notifications">,
  { buildingId, userId }: { buildingId: string; userId: string | null },
  variables: Slot,
  subject: Subject & { type: "booking" | "booking_series" },
): Promise<AddressedNotice[]> {
  const to = await managersOf(tx, buildingId);
  return [{ to, except: userId, template: "booking_to_approve", variables, subject }];
}

/** No notification for changes that the person makes or observes; cancellations have their own event. */
const SILENT = new Set(["cancelled", "checked_in", "completed"]);

export const onBooking = {
  "booking.created": async (event, tx) => {
    const { bookingId, userId, from, to, status, seriesId } = event.payload;
    // A series has a single notification for all dates.
    if (seriesId !== undefined) return [];
    const slot = await slotOf(tx, event.payload, from, to);
    const subject = about(bookingId);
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
        ? await toApprove(tx, event.payload, slot, subject)
        : []),
    ];
  },
  "booking_series.created": async (event, tx) => {
    const { seriesId, userId, from, to, lastFrom: lastAt, count, status } = event.payload;
    const slot = await slotOf(tx, event.payload, from, to);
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
        ? await toApprove(tx, event.payload, slot, subject)
        : []),
    ];
  },
  "booking.offered": async (event, tx) => {
    const { waitingId, userId, from, to, offeredUntil: until } = event.payload;
    const variables = { ...(await slotOf(tx, event.payload, from, to)), until };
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
    // Staff can finish somebody's booking early.
    const isCutShort = status === "completed" && !actorId.startsWith("system:");
    if (SILENT.has(status) && !isCutShort) return [];
    const slot = await slotOf(tx, event.payload, startsAt, endsAt);
    const subject = about(bookingId);
    const isPaid =
      from === "pending_payment" &&
      (status === "confirmed" || status === "pending_approval");
    const { refund } = event.payload;
    return [
      ...(status === "pending_approval"
        ? await toApprove(tx, event.payload, slot, subject)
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
  "booking.moved": async (event, tx) => {
    const { bookingId, userId, actorId, from, to, stillAwaitsApproval } = event.payload;
    if (userId === null || (userId === actorId && !stillAwaitsApproval)) return [];
    const variables = await slotOf(tx, event.payload, from, to);
    if (userId === actorId)
      return toApprove(tx, event.payload, variables, about(bookingId));
    return [
      {
        to: [userId],
        template: "booking_moved",
        variables,
        subject: about(bookingId),
      },
    ];
  },
  /** If money is refunded, the person who cancelled is notified too. */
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
      ...(await slotOf(tx, event.payload, startsAt, endsAt)),
      reason,
      refund,
    };
    return [
      {
        to: [userId],
        template: "booking_cancelled",
        variables,
        subject: about(bookingId),
      },
    ];
  },
} satisfies Partial<Rules>;
