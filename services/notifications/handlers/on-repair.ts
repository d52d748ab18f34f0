/** Tells people about a job who are not its two sides: those who wait for the visit, and those who must decide a dispute. */

import type { Call, IncomingEvent, Tx } from "#backbone";
import type { PayloadOf } from "#shared/contract";
import { findBuilding, managersOf, staffOf } from "../directory/directory.ts";
import { type AddressedNotice, notify } from "../planning/notify.ts";
import { findCustomers } from "../planning/order-recipients.ts";
import type { VisitTemplate } from "../templates/visits.ts";
import { isNeutral, type onJob } from "./on-job.ts";

type Step = IncomingEvent<"job.status_changed">;
type Told = Step | IncomingEvent<"job.booked"> | IncomingEvent<"job.moved">;
type Handle<E> = (event: E, tx: Tx<"notifications">, call: Call) => Promise<void>;

/** The booking of a job has started the ticket. The notification about the visit says that and more. */
export const isBookingOfJob = ({
  to,
  actorId,
}: PayloadOf<"ticket.status_changed">): boolean =>
  to === "in_progress" && actorId === "system:marketplace";

const zoneOf = async (tx: Tx<"notifications">, buildingId: string): Promise<string> =>
  (await findBuilding(tx, buildingId))?.timeZone ?? "UTC";

const tellVisit =
  (template: VisitTemplate): Handle<Told> =>
  async (event, tx, call) => {
    const { jobId, ticketId, buildingId, providerUserId } = event.payload;
    if (ticketId === null) return;
    // Asked now, because no event carries the name, and a late event must not announce an outdated time.
    const { name, isOff, startsAt, endsAt } = await call("marketplace.visitOf", {
      id: jobId,
    });
    const isCancellation = template === "visit_cancelled";
    if (isOff !== isCancellation) return;
    const { tickets } = await call("tickets.waitingFor", { id: ticketId });
    const [main] = tickets;
    if (!main) return;
    const staff = main.caretakerIds.length === 0 ? await staffOf(tx, buildingId) : [];
    const timeZone = await zoneOf(tx, buildingId);
    // The two sides have notifications of their own, and nobody gets two.
    const told = new Set([...(await findCustomers(tx, event.payload)), providerUserId]);
    const notices = tickets.map((ticket): AddressedNotice => {
      const { id, number, title, reporterId, caretakerIds } = ticket;
      // A cancellation opens the ticket again, of which its reporter and caretakers hear anyway.
      const own = isCancellation ? [] : [reporterId, ...caretakerIds];
      const to = (ticket === main ? [...own, ...staff] : own).filter(
        (one) => !told.has(one),
      );
      for (const one of to) told.add(one);
      return {
        to,
        template,
        variables: { number, ...(title && { title }), name, startsAt, endsAt, timeZone },
        subject: { type: "ticket", id },
        ...(providerUserId !== null && { namedId: providerUserId }),
      };
    });
    await notify(tx, event, ...notices);
  };

/** Managers can't decide their own cases. If that leaves none, the administrators decide. */
const tellAdministrators: Handle<Step> = async (event, tx, call) => {
  const { jobId, buildingId } = event.payload;
  const canDecide = isNeutral(event.payload);
  if ((await managersOf(tx, buildingId)).some(canDecide)) return;
  const { title, startsAt, endsAt, reason } = event.payload;
  const timeZone = await zoneOf(tx, buildingId);
  await notify(tx, event, {
    to: (await call("iam.administrators", {})).userIds.filter(canDecide),
    template: "job_to_decide",
    variables: { title, startsAt, endsAt, timeZone, reason },
    subject: { type: "job", id: jobId },
  });
};

const tellStep: Handle<Step> = async (event, tx, call) => {
  const { from, to, onAccount } = event.payload;
  if (to === "booked" && onAccount) await tellVisit("visit_booked")(event, tx, call);
  if (to === "disputed") await tellAdministrators(event, tx, call);
  if (to === "cancelled" && from === "booked")
    await tellVisit("visit_cancelled")(event, tx, call);
};

const both = <E>(first: Handle<E>, second: Handle<E>) => ({
  batch: false,
  async handle(
    event: E,
    tx: Tx<"notifications">,
    { call }: { call: Call },
  ): Promise<void> {
    await first(event, tx, call);
    await second(event, tx, call);
  },
});

/** Adds these notifications to the handlers that tell the two sides, because an event has one handler. */
export const withRepairs = (sides: typeof onJob) => ({
  ...sides,
  "job.booked": both<IncomingEvent<"job.booked">>(
    sides["job.booked"],
    tellVisit("visit_booked"),
  ),
  "job.moved": both<IncomingEvent<"job.moved">>(
    sides["job.moved"],
    tellVisit("visit_moved"),
  ),
  "job.status_changed": both(sides["job.status_changed"], tellStep),
});
