import { implement } from "#shared/domain/implement";
import { lacksResident, type TicketDoc } from "../model.ts";
import { loadGroup, tickets } from "../repository.ts";
import { FINAL_STATUSES } from "../states.ts";
import { listStandIns, teams } from "../teams/team.ts";

/**
 * Returns a ticket's number and title, and the people to notify of a repair visit: its reporter and the responsible
 * staff. A reporter who has moved out is left out, because they must not learn who visits the flat.
 */
const viewWaitingTicket = (ticket: TicketDoc, responsibleStaffIds: string[]) => ({
  id: ticket._id,
  number: ticket.number,
  title: ticket.title,
  reporterId: ticket.reporterLeft ? null : ticket.reporterId,
  ...(lacksResident(ticket) &&
    !FINAL_STATUSES.includes(ticket.status) && { unitId: ticket.unitId }),
  caretakerIds: responsibleStaffIds,
});

export const waitingFor = implement(
  "tickets.waitingFor",
  async ({ params: { id }, store: { db }, now }) => {
    const notFinal = { status: { $nin: [...FINAL_STATUSES] } };
    const ticket = await tickets(db).findOne({ _id: id, ...notFinal });
    if (!ticket) return { tickets: [] };
    const [mainTicket, ...duplicates] = await loadGroup(db, ticket);
    const { teamId, assigneeId } = mainTicket;
    const team = teamId ? await teams(db).findOne({ _id: teamId }) : null;
    const standInIds = listStandIns(team?.members ?? [], assigneeId, now) ?? [];
    const responsibleStaffIds =
      assigneeId === null ? standInIds : [assigneeId, ...standInIds];
    return {
      tickets: [
        viewWaitingTicket(mainTicket, responsibleStaffIds),
        ...duplicates.map((duplicate) => viewWaitingTicket(duplicate, [])),
      ],
    };
  },
);
