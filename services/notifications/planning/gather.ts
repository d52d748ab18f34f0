/**
 * One action, one e-mail. The e-mails of an action with several effects wait for each other, and a reader who has several
 * gets them in one (`digest.ts`). Nothing is looked up for that, and no e-mail of another event waits.
 */
import type { IncomingEvent } from "#backbone";
import type { EventName } from "#shared/contract";
import type { Planned } from "./plan.ts";

/** The time for the events of one action to arrive. Milliseconds. */
export const GATHER_MS = 30_000;

/** When an event may have company. So has every event that says `isBulk`. */
const HAS_COMPANY: { readonly [E in EventName]?: (event: IncomingEvent<E>) => boolean } =
  {
    // Its tickets are resolved with it.
    "incident.status_changed": () => true,
    // It follows a job.
    "ticket.status_changed": ({ meta }) => meta.causationId !== undefined,
    // The end of a job brings its invoice, and moves its ticket.
    "job.status_changed": ({ payload: { from, to, ticketId } }) =>
      from === "disputed" ||
      (ticketId !== null && (to === "completed" || to === "cancelled")),
    "invoice.created": ({ payload }) =>
      payload.subject?.type === "quote" || payload.isReminderFee === true,
    "invoice.overdue": ({ payload }) => (payload.fee ?? 0) > 0,
    "payer_account.reminded": ({ payload }) => payload.fee > 0,
    // A corrected time zone moves all bookings, and a move may change the status.
    "booking.moved": () => true,
  };

/** @returns the time of the action, if the e-mails of this event are to wait for others */
export function gatheredSince(cause: object): Date | undefined {
  if (!("eventType" in cause)) return undefined;
  const event = cause as IncomingEvent;
  const { isBulk = false } = event.payload as { isBulk?: boolean };
  const hasCompany =
    isBulk || HAS_COMPANY[event.eventType as EventName]?.(event as never);
  return hasCompany ? event.timestamp : undefined;
}

/** E-mails with the same time go out as one. Those held by quiet hours share their end already. */
export function gathered(planned: Planned, since: Date | undefined, now: Date): Planned {
  if (!since || planned.channel !== "email" || planned.digest) return planned;
  // Events of the same half minute share a time. Those of one action may fall into two, and then make two e-mails.
  const steps = Math.ceil(since.getTime() / GATHER_MS) + 1;
  const dueAt = planned.dueAt > now ? planned.dueAt : new Date(steps * GATHER_MS);
  return { ...planned, dueAt, digest: true };
}
