import { implement } from "#shared/domain/implement";
import type { TicketDoc } from "../model.ts";
import { tickets } from "../repository.ts";
import { FINAL_STATUSES } from "../states.ts";
import { listStandIns, teams } from "../teams/team.ts";

/**
 * Describes who waits for the work on a ticket. A reporter who has moved out is left out, because they must not learn
 * who visits the flat.
 */
const viewWaitingTicket = (
  { _id, number, title, reporterId, reporterLeft }: TicketDoc,
  caretakerIds: string[],
) => ({
  id: _id,
  number,
  title,
  reporterId: reporterLeft ? null : reporterId,
  caretakerIds,
});

export const waitingFor = implement(
  "tickets.waitingFor",
  async ({ params: { id }, store: { db }, now }) => {
    const notFinal = { status: { $nin: [...FINAL_STATUSES] } };
    const ticket = await tickets(db).findOne({ _id: id, ...notFinal });
    if (!ticket) return { tickets: [] };
    const { teamId, assigneeId } = ticket;
    const team = teamId ? await teams(db).findOne({ _id: teamId }) : null;
    const standInIds = listStandIns(team?.members ?? [], assigneeId, now) ?? [];
    const caretakerIds = assigneeId === null ? standInIds : [assigneeId, ...standInIds];
    const duplicates = await tickets(db)
      .find({ "mergedInto.id": id, ...notFinal })
      .toArray();
    return {
      tickets: [
        viewWaitingTicket(ticket, caretakerIds),
        ...duplicates.map((duplicate) => viewWaitingTicket(duplicate, [])),
      ],
    };
  },
);
