import type { HandlersOf, IncomingEvent, Tx } from "#backbone";
import { SHORT_LINGER } from "#shared/flow/lingering";
import { findBuilding, managersOf, staffOf } from "../directory/directory.ts";
import {
  type AddressedNotice,
  type Announcement,
  notify,
  notifyAll,
} from "../planning/notify.ts";
import { peopleOfTickets } from "../planning/ticket-recipients.ts";
import { namesOf } from "../repository.ts";
import type { TicketName } from "../templates/visits.ts";
import { isBookingOfJob } from "./on-repair.ts";

const about = (ticketId: string) => ({ type: "ticket", id: ticketId }) as const;

/** Events of earlier versions have no title. */
const describeTicket = ({
  payload: { number, title },
}: {
  payload: TicketName;
}): TicketName => ({
  number,
  ...(title && { title }),
});

type Overdue = IncomingEvent<"ticket.sla_breached"> | IncomingEvent<"ticket.escalated">;

async function tellOverdue(
  tx: Tx<"notifications">,
  event: Overdue,
  to: readonly string[],
): Promise<void> {
  const { ticketId, buildingId, clock, dueAt } = event.payload;
  const timeZone = (await findBuilding(tx, buildingId))?.timeZone ?? "UTC";
  const variables = { ...describeTicket(event), clock, dueAt, timeZone };
  await notify(tx, event, {
    to,
    template: "ticket_overdue",
    variables,
    subject: about(ticketId),
  });
}

/** The assignee. If nobody is available, the team and the manager. */
async function caring(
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
  return [...assignee, ...watcherIds, ...(await managersOf(tx, buildingId))];
}

export const onTicket = {
  /** The most frequent notification, so several are written together. */
  "ticket.created": {
    ...SHORT_LINGER,
    async handleAll(arrivals) {
      const { managersOf, caretakersOf, nameOf } = await peopleOfTickets(
        arrivals[0].tx,
        arrivals.map(({ event }) => event.payload),
      );
      const announced = arrivals.map(({ tx, event }): Announcement => {
        const {
          ticketId,
          number,
          title,
          priority,
          reporterId,
          buildingId,
          watcherIds = [],
        } = event.payload;
        const subject = about(ticketId);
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
              ...managersOf(buildingId),
              ...watcherIds,
              ...caretakersOf(event.payload),
            ],
            except: reporterId,
            template: "ticket_reported",
            coveredBy: isDanger && "danger_alert",
            subject,
            namedId: reporterId,
            variables: { number, title, priority, name: nameOf(reporterId) },
          },
        ];
        return { tx, event, notices };
      });
      await notifyAll(announced);
    },
  },
  "ticket.assigned": async (event, tx) => {
    const {
      ticketId,
      assigneeId,
      actorId,
      buildingId,
      reporterId = null,
    } = event.payload;
    // It was assigned as it was reported, of which the reporter and the managers hear anyway.
    const isNew = event.payload.version === 1;
    const covered = event.payload.isDanger
      ? { coveredBy: "danger_alert" as const }
      : {
          coveredBy: "ticket_reported" as const,
          coveredFor: isNew ? [reporterId, ...(await managersOf(tx, buildingId))] : [],
        };
    await notify(tx, event, {
      ...covered,
      to: [assigneeId],
      except: actorId,
      template: "ticket_assigned",
      variables: describeTicket(event),
      subject: about(ticketId),
    });
  },
  /** The manager must find another assignee. If a colleague unassigned the ticket, the former assignee is not notified. */
  "ticket.unassigned": async (event, tx) => {
    const { ticketId, buildingId, actorId, reason } = event.payload;
    await notify(tx, event, {
      to: await managersOf(tx, buildingId),
      except: actorId,
      template: "ticket_unassigned",
      variables: { ...describeTicket(event), reason },
      subject: about(ticketId),
    });
  },
  /** Notifies the assignee, or all staff if there is none, and the manager. */
  "ticket.sla_breached": async (event, tx) => {
    const { buildingId, assigneeId, escalates = false } = event.payload;
    if (escalates) return;
    const staff = assigneeId ? [assigneeId] : await staffOf(tx, buildingId);
    await tellOverdue(tx, event, [...staff, ...(await managersOf(tx, buildingId))]);
  },
  /** According to the building's escalation levels. */
  "ticket.escalated": {
    handle: async (event, tx, { call }) => {
      const { buildingId, assigneeId, to } = event.payload;
      const people = {
        staff: async () => (assigneeId ? [assigneeId] : await staffOf(tx, buildingId)),
        manager: () => managersOf(tx, buildingId),
        admin: async () => (await call("iam.administrators", {})).userIds,
      };
      await tellOverdue(tx, event, await people[to]());
    },
    batch: false,
  },
  "ticket.status_changed": async (event, tx) => {
    if (isBookingOfJob(event.payload)) return;
    const {
      ticketId,
      reporterId,
      actorId,
      to,
      reason,
      resolution = null,
      follows,
    } = event.payload;
    const staff = await caring(tx, event.payload);
    await notify(tx, event, {
      // The work goes on in the main ticket, and the e-mail about a merge is enough for the reporter.
      coveredBy: follows !== undefined && "ticket_merged",
      coveredFor:
        follows === "merge"
          ? [reporterId, ...staff]
          : staff.filter((id) => id !== reporterId),
      template: "ticket_status_changed",
      variables: { ...describeTicket(event), to, reason, resolution },
      to: [reporterId, ...staff],
      except: actorId,
      subject: about(ticketId),
    });
  },
  /** Tells the reporter and the assignee of a changed visit time. The removal of a visit that has passed is no news. */
  "ticket.updated": async (event, tx) => {
    const { ticketId, buildingId, reporterId, actorId } = event.payload;
    if (!event.payload.visit) return;
    const { from, to, assigneeId, reporterLeft } = event.payload.visit;
    const awaited = from !== null && new Date(from) > event.timestamp ? from : null;
    const startsAt = to ?? awaited;
    if (startsAt === null) return;
    const timeZone = (await findBuilding(tx, buildingId))?.timeZone ?? "UTC";
    const visit = {
      ...describeTicket(event),
      name: null,
      isByStaff: true,
      startsAt,
      endsAt: startsAt,
      timeZone,
    };
    const template =
      to === null ? "visit_cancelled" : awaited ? "visit_moved" : "visit_booked";
    const notice = { template, except: actorId, subject: about(ticketId) } as const;
    await notify(
      tx,
      event,
      { ...notice, to: [reporterLeft ? null : reporterId], variables: visit },
      {
        ...notice,
        to: [assigneeId === reporterId ? null : assigneeId],
        variables: { ...visit, isForVisitor: true },
      },
    );
  },
  /** Only for public comments; internal ones have no event. */
  "ticket_comment.created": async (event, tx) => {
    const { ticketId, authorId, reporterId, contractorId, number, copyOf, main } =
      event.payload;
    const name = (await namesOf(tx, [authorId]))(authorId);
    const tell = (
      id: string,
      number: number,
      to: AddressedNotice["to"],
    ): AddressedNotice => ({
      template: "ticket_commented",
      variables: {
        ...describeTicket(event),
        number,
        name,
        commentId: event.payload.commentId,
      },
      to,
      except: authorId,
      subject: about(id),
      namedId: authorId,
    });
    // Those who work on it have heard of the original.
    const to = copyOf
      ? [reporterId]
      : [reporterId, contractorId, ...(await caring(tx, event.payload))];
    // The provider of the main ticket reads the comment there, and can't open the duplicate.
    const provider =
      main && !to.includes(main.contractorId)
        ? [tell(main.ticketId, main.number, [main.contractorId])]
        : [];
    await notify(tx, event, tell(ticketId, number, to), ...provider);
  },
  /** Tells the reporter of a duplicate which ticket continues, and those in charge of either ticket. */
  "ticket.merged": async (event, tx) => {
    const { ticketId, mainId, reporterId, into, actorId } = event.payload;
    const { assigneeId = null, formerAssigneeId } = event.payload;
    const staff = [
      ...(await caring(tx, { ...event.payload, assigneeId })),
      formerAssigneeId,
    ];
    const both = { except: actorId, variables: { ...describeTicket(event), into } };
    await notify(
      tx,
      event,
      {
        ...both,
        to: [reporterId],
        template: "ticket_merged",
        subject: about(ticketId),
      },
      {
        ...both,
        to: staff.filter((id) => id !== reporterId),
        template: "ticket_duplicate_added",
        subject: about(mainId),
      },
    );
  },
} satisfies HandlersOf<"notifications">;
