import { implement } from "#shared/domain/implement";
import type { TicketDoc } from "../model.ts";
import { tickets } from "../repository.ts";
import { FINAL } from "../states.ts";
import { standInsOf, teams } from "../teams/team.ts";

/** Who comes to a flat is no business of somebody who has moved out. */
const view = (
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
    const open = { status: { $nin: [...FINAL] } };
    const ticket = await tickets(db).findOne({ _id: id, ...open });
    if (!ticket) return { tickets: [] };
    const { teamId, assigneeId } = ticket;
    const team = teamId ? await teams(db).findOne({ _id: teamId }) : null;
    const standIns = standInsOf(team?.members ?? [], assigneeId, now) ?? [];
    const caretakerIds = assigneeId === null ? standIns : [assigneeId, ...standIns];
    const duplicates = await tickets(db)
      .find({ "mergedInto.id": id, ...open })
      .toArray();
    return {
      tickets: [view(ticket, caretakerIds), ...duplicates.map((one) => view(one, []))],
    };
  },
);
