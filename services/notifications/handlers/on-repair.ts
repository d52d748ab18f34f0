/**
 * Notifies people other than a marketplace job's customer and provider: those who wait for the provider's visit because
 * of a ticket, and the administrators who must decide a dispute.
 */

import type { Call, IncomingEvent, Tx } from "#backbone";
import type { PayloadOf } from "#shared/contract";
import {
  findAudience,
  findBuilding,
  findManagers,
  findStaff,
} from "../directory/directory.ts";
import { type AddressedNotice, notify } from "../planning/notify.ts";
import { findCustomers } from "../planning/order-recipients.ts";
import type { Visit, VisitTemplate } from "../templates/visits.ts";
import { askForDecision, isImpartial, type onJob } from "./on-job.ts";

type JobStatusEvent = IncomingEvent<"job.status_changed">;
type VisitEvent =
  JobStatusEvent | IncomingEvent<"job.booked"> | IncomingEvent<"job.moved">;
type JobHandler<E> = (event: E, tx: Tx<"notifications">, call: Call) => Promise<void>;

/**
 * Returns true if the ticket moved to `in_progress` because a marketplace job was booked for it. This status change
 * needs no notification, because the notification about the provider's visit already reports it.
 */
export const isStartedByJob = ({
  to,
  actorId,
}: PayloadOf<"ticket.status_changed">): boolean =>
  to === "in_progress" && actorId === "system:marketplace";

export const findTimeZone = async (
  tx: Tx<"notifications">,
  buildingId: string,
): Promise<string> => (await findBuilding(tx, buildingId))?.timeZone ?? "UTC";

export const findUnitResidents = (
  tx: Tx<"notifications">,
  { payload, timestamp }: { payload: { buildingId: string }; timestamp: Date },
  unitIds: string[],
): Promise<string[]> =>
  findAudience(tx, payload.buildingId, { type: "unit", unitIds, roles: [] }, timestamp);

/** Builds the notice of a visit for residents who can't read its ticket. It has neither the ticket's title nor a link. */
export const buildUnitNotice = (
  template: VisitTemplate,
  { title: _, ...visit }: Visit,
  buildingId: string,
) => ({
  template,
  variables: { ...visit, isForUnit: true },
  buildingId,
});

const createVisitHandler =
  (template: VisitTemplate): JobHandler<VisitEvent> =>
  async (event, tx, call) => {
    const { jobId, ticketId, buildingId, providerUserId } = event.payload;
    if (ticketId === null) return;
    // The visit's details are fetched from the marketplace service. The events lack the provider's name, and a delayed
    // event could contain a time that has changed since.
    const {
      name,
      isOff: isVisitCancelled,
      startsAt,
      endsAt,
    } = await call("marketplace.visitOf", {
      id: jobId,
    });
    const isCancellation = template === "visit_cancelled";
    if (isVisitCancelled !== isCancellation) return;
    const { tickets } = await call("tickets.waitingFor", { id: ticketId });
    const [mainTicket] = tickets;
    if (!mainTicket) return;
    const staff =
      mainTicket.caretakerIds.length === 0 ? await findStaff(tx, buildingId) : [];
    const timeZone = await findTimeZone(tx, buildingId);
    // The users to skip, so that nobody is notified twice. The set starts with the job's customers and provider, who
    // get other notifications about the job.
    const notifiedIds = new Set([
      ...(await findCustomers(tx, event.payload)),
      providerUserId,
    ]);
    const notices = tickets.map((ticket): AddressedNotice => {
      const { id, number, title, reporterId, caretakerIds } = ticket;
      // After a cancellation, the reporter and the responsible staff are left out here. They are notified through the
      // ticket's own event, which says whether the ticket was reopened.
      const ticketUserIds = isCancellation ? [] : [reporterId, ...caretakerIds];
      const to = (
        ticket === mainTicket ? [...ticketUserIds, ...staff] : ticketUserIds
      ).filter((userId) => !notifiedIds.has(userId));
      for (const userId of to) notifiedIds.add(userId);
      return {
        to,
        template,
        variables: { number, ...(title && { title }), name, startsAt, endsAt, timeZone },
        subject: { type: "ticket", id },
        titleBy: reporterId,
        ...(providerUserId !== null && { namedId: providerUserId }),
      };
    });
    const unitIds = tickets.flatMap(({ unitId }) => unitId ?? []);
    const visit = { number: mainTicket.number, name, startsAt, endsAt, timeZone };
    notices.push({
      ...buildUnitNotice(template, visit, buildingId),
      to: (await findUnitResidents(tx, event, unitIds)).filter(
        (id) => !notifiedIds.has(id),
      ),
      ...(providerUserId !== null && { namedId: providerUserId }),
    });
    await notify(tx, event, ...notices);
  };

/** Asks the administrators to decide a dispute if no manager may decide it, because all managers are involved in it. */
const notifyAdministrators: JobHandler<JobStatusEvent> = async (event, tx, call) => {
  const { buildingId } = event.payload;
  const canDecide = isImpartial(event.payload);
  if ((await findManagers(tx, buildingId)).some(canDecide)) return;
  const { userIds } = await call("iam.administrators", {});
  await askForDecision(tx, event, userIds.filter(canDecide));
};

const handleStatusChange: JobHandler<JobStatusEvent> = async (event, tx, call) => {
  const { from, to, onAccount } = event.payload;
  if (to === "booked" && onAccount)
    await createVisitHandler("visit_booked")(event, tx, call);
  if (to === "disputed") await notifyAdministrators(event, tx, call);
  if (to === "cancelled" && from === "booked")
    await createVisitHandler("visit_cancelled")(event, tx, call);
};

const chainHandlers = <E>(first: JobHandler<E>, second: JobHandler<E>) => ({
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

/**
 * Returns the job handlers, extended by the notifications about visits and disputes. They are chained because a service
 * can have only one handler per event.
 */
export const addRepairHandlers = (jobHandlers: typeof onJob) => ({
  ...jobHandlers,
  "job.booked": chainHandlers<IncomingEvent<"job.booked">>(
    jobHandlers["job.booked"],
    createVisitHandler("visit_booked"),
  ),
  "job.moved": chainHandlers<IncomingEvent<"job.moved">>(
    jobHandlers["job.moved"],
    createVisitHandler("visit_moved"),
  ),
  "job.status_changed": chainHandlers(
    jobHandlers["job.status_changed"],
    handleStatusChange,
  ),
});
