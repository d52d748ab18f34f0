import type { HandlersOf, IncomingEvent, Tx } from "#backbone";
import { SHORT_LINGER } from "#shared/flow/lingering";
import { findManagers, findStaff } from "../directory/directory.ts";
import {
  type AddressedNotice,
  type EventNotices,
  notify,
  notifyAll,
} from "../planning/notify.ts";
import { loadTicketPeople } from "../planning/ticket-recipients.ts";
import { loadNameLookup } from "../repository.ts";
import type { TicketName, Visit } from "../templates/visits.ts";
import {
  buildUnitNotice,
  findTimeZone,
  findUnitResidents,
  isStartedByJob,
} from "./on-repair.ts";

const toSubject = (ticketId: string) => ({ type: "ticket", id: ticketId }) as const;

/** Returns the ticket's number and title for a template. An event has no title if its reporter's account is deleted. */
const describeTicket = ({
  payload: { number, title },
}: {
  payload: TicketName;
}): TicketName => ({
  number,
  ...(title && { title }),
});

type OverdueEvent =
  IncomingEvent<"ticket.sla_breached"> | IncomingEvent<"ticket.escalated">;

async function notifyOfOverdueTicket(
  tx: Tx<"notifications">,
  event: OverdueEvent,
  to: readonly string[],
): Promise<void> {
  const { ticketId, buildingId, clock, dueAt } = event.payload;
  const timeZone = await findTimeZone(tx, buildingId);
  const variables = { ...describeTicket(event), clock, dueAt, timeZone };
  await notify(tx, event, {
    to,
    template: "ticket_overdue",
    variables,
    subject: toSubject(ticketId),
  });
}

/**
 * Returns the staff who are responsible for a ticket, which is normally only the assignee. If there is no assignee or
 * the assignee is absent, the event may list the available team members in `watcherIds`. If it has that field, these
 * members and the building's managers are returned too.
 */
async function findResponsibleStaff(
  tx: Tx<"notifications">,
  {
    buildingId,
    assigneeId,
    watcherIds,
  }: Pick<
    IncomingEvent<"ticket_comment.created">["payload"],
    "buildingId" | "assigneeId" | "watcherIds"
  >,
): Promise<string[]> {
  const assignee = assigneeId === null ? [] : [assigneeId];
  if (!watcherIds) return assignee;
  return [...assignee, ...watcherIds, ...(await findManagers(tx, buildingId))];
}

/** Notifies the people involved in a ticket of a public comment, or of photos that were sent without one. */
async function notifyOfReply(
  event: IncomingEvent<"ticket_comment.created" | "ticket_photos.created">,
  tx: Tx<"notifications">,
): Promise<void> {
  const { payload } = event;
  const { ticketId, authorId, contractorId, number, main } = payload;
  const reporterId = payload.isHiddenFromReporter ? null : payload.reporterId;
  const name = (await loadNameLookup(tx, [authorId]))(authorId);
  const buildNotice = (
    id: string,
    number: number,
    to: AddressedNotice["to"],
  ): AddressedNotice => ({
    template: "ticket_commented",
    variables: {
      ...describeTicket(event),
      number,
      name,
      ...("commentId" in payload ? { commentId: payload.commentId } : { photo: true }),
    },
    to,
    except: authorId,
    subject: toSubject(id),
    namedId: authorId,
  });
  // A comment that was copied from the main ticket goes only to the duplicate's reporter, because the staff were
  // notified of the original comment.
  const to =
    "copyOf" in payload
      ? [reporterId]
      : [reporterId, contractorId, ...(await findResponsibleStaff(tx, payload))];
  // A comment on a duplicate ticket is also shown on the main ticket. The main ticket's contractor may not open the
  // duplicate, so their notification links to the main ticket.
  const providerNotices =
    main && !to.includes(main.contractorId)
      ? [buildNotice(main.ticketId, main.number, [main.contractorId])]
      : [];
  await notify(tx, event, buildNotice(ticketId, number, to), ...providerNotices);
}

type UpdateEvent = IncomingEvent<"ticket.updated">;

const describeStaffVisit = async (
  tx: Tx<"notifications">,
  event: UpdateEvent,
  startsAt: string,
): Promise<Visit> => ({
  ...describeTicket(event),
  name: null,
  isByStaff: true,
  startsAt,
  endsAt: startsAt,
  timeZone: await findTimeZone(tx, event.payload.buildingId),
});

/**
 * Notifies the reporter and the assignee when the time of a visit is set, changed or removed. If no resident follows the
 * ticket, the unit's residents are notified too. Nobody is notified if the removed visit was in the past.
 */
async function notifyOfVisit(tx: Tx<"notifications">, event: UpdateEvent): Promise<void> {
  const { ticketId, buildingId, unitId, reporterId, isForCaller, actorId } =
    event.payload;
  if (!event.payload.visit) return;
  const { from, to, assigneeId, reporterLeft } = event.payload.visit;
  const upcomingStart = from !== null && new Date(from) > event.timestamp ? from : null;
  const startsAt = to ?? upcomingStart;
  if (startsAt === null) return;
  const visit = await describeStaffVisit(tx, event, startsAt);
  const residentIds =
    reporterLeft || isForCaller || !reporterId
      ? await findUnitResidents(tx, event, [unitId])
      : [];
  const template =
    to === null ? "visit_cancelled" : upcomingStart ? "visit_moved" : "visit_booked";
  const notice = { template, except: actorId, subject: toSubject(ticketId) } as const;
  await notify(
    tx,
    event,
    { ...notice, to: [reporterLeft ? null : reporterId], variables: visit },
    {
      ...notice,
      to: [assigneeId === reporterId ? null : assigneeId],
      variables: { ...visit, isForVisitor: true },
    },
    {
      ...buildUnitNotice(template, visit, buildingId),
      to: residentIds.filter((id) => ![reporterId, assigneeId, actorId].includes(id)),
    },
  );
}

async function notifyNewResident(
  tx: Tx<"notifications">,
  event: UpdateEvent,
): Promise<void> {
  const { buildingId, newResident } = event.payload;
  if (!newResident) return;
  const visit = await describeStaffVisit(tx, event, newResident.visitAt);
  await notify(tx, event, {
    ...buildUnitNotice("visit_booked", visit, buildingId),
    to: [newResident.userId],
  });
}

/** Tells the people who expected a provider that the provider is not coming, if the ticket has kept its status. */
async function notifyOfCancelledJob(
  tx: Tx<"notifications">,
  event: UpdateEvent,
): Promise<void> {
  const { ticketId, buildingId, actorId, cancelledJob } = event.payload;
  if (!cancelledJob) return;
  const { startsAt, endsAt, waitingIds } = cancelledJob;
  const timeZone = await findTimeZone(tx, buildingId);
  await notify(tx, event, {
    to: waitingIds,
    except: actorId,
    template: "visit_cancelled",
    variables: { ...describeTicket(event), name: null, startsAt, endsAt, timeZone },
    subject: toSubject(ticketId),
  });
}

/** Tells the responsible staff that a duplicate is back on the desk, because its main ticket was withdrawn. */
async function notifyOfSeparation(
  tx: Tx<"notifications">,
  event: UpdateEvent,
): Promise<void> {
  const { ticketId, buildingId, separated } = event.payload;
  if (!separated) return;
  const { mainNumber, visitAt } = separated;
  const timeZone = await findTimeZone(tx, buildingId);
  await notify(tx, event, {
    to: await findResponsibleStaff(tx, { ...separated, buildingId }),
    template: "ticket_status_changed",
    variables: {
      ...describeTicket(event),
      to: "open",
      reason: null,
      resolution: null,
      mainNumber,
      visitAt,
      timeZone,
    },
    subject: toSubject(ticketId),
  });
}

export const onTicket = {
  /**
   * Notifies the reporter and the staff of new tickets. This is the most frequent notification, so events are handled
   * in batches.
   */
  "ticket.created": {
    ...SHORT_LINGER,
    async handleAll(batchItems) {
      const { getManagers, getCaretakers, getReporterName } = await loadTicketPeople(
        batchItems[0].tx,
        batchItems.map(({ event }) => event.payload),
      );
      const eventNotices = batchItems.map(({ tx, event }): EventNotices => {
        const {
          ticketId,
          number,
          title,
          priority,
          reporterId,
          buildingId,
          watcherIds = [],
        } = event.payload;
        const subject = toSubject(ticketId);
        const isDanger = (event.payload.danger ?? event.payload.emergency) !== undefined;
        const notices: AddressedNotice[] = [
          {
            to: [reporterId],
            template: "ticket_created",
            variables: { number, title },
            subject,
            coveredBy: isDanger && "danger_advice",
          },
          {
            to: [
              ...getManagers(buildingId),
              ...watcherIds,
              ...getCaretakers(event.payload),
            ],
            except: reporterId,
            template: "ticket_reported",
            coveredBy: isDanger && "danger_alert",
            subject,
            namedId: reporterId,
            variables: { number, title, priority, name: getReporterName(reporterId) },
          },
        ];
        return { tx, event, notices };
      });
      await notifyAll(eventNotices);
    },
  },
  "ticket.assigned": async (event, tx) => {
    // The assignee of a separated duplicate is notified through `ticket.updated`.
    if (event.payload.isSeparated) return;
    const {
      ticketId,
      assigneeId,
      actorId,
      buildingId,
      reporterId = null,
    } = event.payload;
    // Version 1 means that the ticket was assigned when it was created. If the assignee is then the reporter or a
    // manager, they already get an e-mail about the new ticket, so `coveredBy` suppresses the e-mail about the
    // assignment.
    const isNew = event.payload.version === 1;
    const emailSuppression = event.payload.isDanger
      ? { coveredBy: "danger_alert" as const }
      : {
          coveredBy: "ticket_reported" as const,
          coveredFor: isNew ? [reporterId, ...(await findManagers(tx, buildingId))] : [],
        };
    await notify(tx, event, {
      ...emailSuppression,
      to: [assigneeId],
      except: actorId,
      template: "ticket_assigned",
      variables: describeTicket(event),
      subject: toSubject(ticketId),
    });
  },
  /**
   * Notifies the managers, who must find another assignee. The former assignee gets no notification of their own, even
   * if a colleague unassigned them. A manager who has removed the assignee from the staff is told only of a visit.
   */
  "ticket.unassigned": async (event, tx) => {
    const { ticketId, buildingId, actorId, reason, visitAt = null } = event.payload;
    const timeZone = await findTimeZone(tx, buildingId);
    await notify(tx, event, {
      to: await findManagers(tx, buildingId),
      except: visitAt && reason !== "by_staff" ? null : actorId,
      template: "ticket_unassigned",
      variables: { ...describeTicket(event), reason, visitAt, timeZone },
      subject: toSubject(ticketId),
    });
  },
  /**
   * Notifies the managers and the assignee of a missed deadline. Without an assignee, all staff take the assignee's
   * place. If the building has escalation levels, `ticket.escalated` causes the notifications instead.
   */
  "ticket.sla_breached": async (event, tx) => {
    const { buildingId, assigneeId, escalates = false } = event.payload;
    if (escalates) return;
    const staff = assigneeId ? [assigneeId] : await findStaff(tx, buildingId);
    await notifyOfOverdueTicket(tx, event, [
      ...staff,
      ...(await findManagers(tx, buildingId)),
    ]);
  },
  /**
   * Notifies the people at the escalation level that the overdue ticket has reached: staff, managers or administrators.
   */
  "ticket.escalated": {
    handle: async (event, tx, { call }) => {
      const { buildingId, assigneeId, to } = event.payload;
      const findRecipientsByLevel = {
        staff: async () => (assigneeId ? [assigneeId] : await findStaff(tx, buildingId)),
        manager: () => findManagers(tx, buildingId),
        admin: async () => (await call("iam.administrators", {})).userIds,
      };
      await notifyOfOverdueTicket(tx, event, await findRecipientsByLevel[to]());
    },
    batch: false,
  },
  "ticket.status_changed": async (event, tx) => {
    if (isStartedByJob(event.payload)) return;
    const {
      ticketId,
      reporterId,
      actorId,
      to,
      reason,
      resolution = null,
      follows,
    } = event.payload;
    const staff = await findResponsibleStaff(tx, event.payload);
    const notice = {
      // `follows` is set if this ticket is a duplicate whose status was copied from its main ticket. `coveredFor` then
      // lists who gets no e-mail: the staff, because they work on the main ticket, and during the merge also the
      // reporter, who gets an e-mail about the merge.
      coveredBy: follows !== undefined && ("ticket_merged" as const),
      coveredFor:
        follows === "merge"
          ? [reporterId, ...staff]
          : staff.filter((id) => id !== reporterId),
      template: "ticket_status_changed" as const,
      reasonBy: actorId,
      except: actorId,
      subject: toSubject(ticketId),
    };
    const status = { ...describeTicket(event), to, reason: null, resolution: null };
    const readerIds = event.payload.reporterLeft ? staff : [reporterId, ...staff];
    await notify(
      tx,
      event,
      { ...notice, to: readerIds, variables: { ...status, reason, resolution } },
      {
        ...notice,
        to: readerIds.some((id) => id === reporterId) ? [] : [reporterId],
        variables: status,
      },
    );
  },
  "ticket.updated": async (event, tx) => {
    await notifyOfVisit(tx, event);
    await notifyNewResident(tx, event);
    await notifyOfCancelledJob(tx, event);
    await notifyOfSeparation(tx, event);
  },
  "ticket_comment.created": notifyOfReply,
  "ticket_photos.created": notifyOfReply,
  /**
   * Handles the merge of a duplicate ticket into a main ticket. Tells the duplicate's reporter in which ticket the work
   * continues, and notifies the staff responsible for either ticket.
   */
  "ticket.merged": async (event, tx) => {
    const { ticketId, mainId, reporterId, into, actorId } = event.payload;
    const { assigneeId = null, formerAssigneeId } = event.payload;
    const staff = [
      ...(await findResponsibleStaff(tx, { ...event.payload, assigneeId })),
      formerAssigneeId,
    ];
    const sharedFields = {
      except: actorId,
      variables: { ...describeTicket(event), into },
    };
    await notify(
      tx,
      event,
      {
        ...sharedFields,
        to: [reporterId],
        template: "ticket_merged",
        subject: toSubject(ticketId),
      },
      {
        ...sharedFields,
        to: staff.filter((id) => id !== reporterId),
        template: "ticket_duplicate_added",
        subject: toSubject(mainId),
      },
    );
  },
} satisfies HandlersOf<"notifications">;
