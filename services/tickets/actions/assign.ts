import { NotFoundError } from "#backbone/basics";
import { isStaffOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { handleAssignment } from "../assignment.ts";
import { assign as decide } from "../edits.ts";
import { AssigneeNotStaffError } from "../errors.ts";
import type { TicketDoc } from "../model.ts";
import { loadTicketNames } from "../names.ts";
import { changeTicket } from "../repository.ts";
import { loadTicketView } from "../views.ts";
import { isAssignable } from "../works-for.ts";

/** Assigns a ticket to a member of staff, or unassigns it if `assigneeId` is null. */
export const assign = implement("tickets.assign", async (context) => {
  const { params, actor, ifMatch, reads, call, store } = context;
  const { id, assigneeId, reason } = params;
  const ticket = await reads.byId<TicketDoc>(id);
  if (!ticket || !isStaffOf(actor, ticket.buildingId))
    throw new NotFoundError("The ticket");
  if (assigneeId !== null && !(await isAssignable(call, assigneeId, ticket.buildingId)))
    throw new AssigneeNotStaffError();
  const names = await loadTicketNames(context, [ticket], [assigneeId]);
  return store.inTransaction(async (tx) => {
    const { before, after } = await changeTicket(
      tx,
      { id, actor, ifMatch, reason },
      (current) => decide(current, assigneeId, tx.now),
    );
    await handleAssignment(tx, before, after, actor.userId);
    return loadTicketView(tx, after, names);
  });
});
