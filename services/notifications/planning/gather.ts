/**
 * Delays the e-mails of an action that causes several events, so that each reader gets them combined into one e-mail (a
 * digest). The event alone decides whether its e-mails wait, so no database query is needed and other e-mails aren't
 * delayed.
 */
import type { IncomingEvent } from "#backbone";
import type { EventName } from "#shared/contract";
import type { ChannelPlan } from "./plan.ts";

/**
 * One user action can cause several events. Their e-mails wait at least this long after the event, so that they can be
 * combined into one e-mail (a digest).
 */
export const DIGEST_WINDOW_MS = 30_000;

/**
 * For each event type, a function that tells whether the user action that caused the event may have caused other events
 * too. This is always assumed for events with `isBulk` in their payload, so they need no entry here.
 */
const HAS_RELATED_EVENTS: {
  readonly [E in EventName]?: (event: IncomingEvent<E>) => boolean;
} = {
  // Resolving an incident also resolves its tickets.
  "incident.status_changed": () => true,
  // A status change with a `causationId` was caused by another event, such as the end of a marketplace job.
  "ticket.status_changed": ({ meta }) => meta.causationId !== undefined,
  // The end of a marketplace job also issues the job's invoice and changes the status of the job's ticket.
  "job.status_changed": ({ payload: { from, to, ticketId } }) =>
    from === "disputed" ||
    (ticketId !== null && (to === "completed" || to === "cancelled")),
  "invoice.created": ({ payload }) =>
    payload.subject?.type === "quote" || payload.isReminderFee === true,
  "invoice.overdue": ({ payload }) => (payload.fee ?? 0) > 0,
  "payer_account.reminded": ({ payload }) => payload.fee > 0,
  // Correcting a building's time zone moves all its bookings, and a move may also change a booking's status.
  "booking.moved": () => true,
};

/**
 * Returns the event's time if the same user action may have caused other events, whose e-mails should be combined with
 * this event's. Otherwise it returns undefined.
 */
export function getDigestWindowStart(cause: object): Date | undefined {
  if (!("eventType" in cause)) return undefined;
  const event = cause as IncomingEvent;
  const { isBulk = false } = event.payload as { isBulk?: boolean };
  const hasRelatedEvents =
    isBulk || HAS_RELATED_EVENTS[event.eventType as EventName]?.(event as never);
  return hasRelatedEvents ? event.timestamp : undefined;
}

/**
 * Returns a copy of the plan that delays the e-mail and adds it to a digest, which combines a reader's e-mails that
 * have the same due time. If the e-mail is already delayed until the end of the reader's quiet hours, it keeps that due
 * time.
 */
export function delayForDigest(
  plan: ChannelPlan,
  actionTime: Date | undefined,
  now: Date,
): ChannelPlan {
  if (!actionTime || plan.channel !== "email" || plan.digest) return plan;
  // Rounds up to a half minute and adds 30 seconds, so events at 10:00:05 and 10:00:25 are both due at 10:01:00. If the
  // events of one action fall into different half minutes, the reader gets two e-mails.
  const windowIndex = Math.ceil(actionTime.getTime() / DIGEST_WINDOW_MS) + 1;
  const dueAt = plan.dueAt > now ? plan.dueAt : new Date(windowIndex * DIGEST_WINDOW_MS);
  return { ...plan, dueAt, digest: true };
}
