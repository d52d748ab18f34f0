import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { type Actor, isStaffOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { raiseAlarmIfNew, raiseDeclaredAlarm } from "../alarm.ts";
import { detectDangers, findActiveDanger, hasOwnDanger } from "../danger.ts";
import { DangerOpenError } from "../errors.ts";
import { publishReply } from "../merging/comments.ts";
import type { CommentDoc, TicketDoc } from "../model.ts";
import { loadNamesByTicketId } from "../names.ts";
import { updateAwaitsReply } from "../reply-mark.ts";
import { changeTicket, comments } from "../repository.ts";
import { handleStatusChange } from "../status-effects.ts";
import { transition as decide, parseStatusChange } from "../transitions.ts";
import { loadTicketView } from "../views.ts";

export const transition = implement("tickets.transition", async (context) => {
  const { params, actor, ifMatch, store } = context;
  const { id, isEmergency, keepDangerOpen: _, ...fields } = params;
  const statusChange = parseStatusChange(fields);
  const reason = statusChange.to === "open" && statusChange.reason;
  const dangers = reason ? detectDangers({ title: "", description: reason }) : [];
  const names = await loadNamesByTicketId(context, id);
  return store.inTransaction(async (tx) => {
    const change = (ticket: TicketDoc): TicketDoc => {
      const next = decide(ticket, statusChange, actor, tx.now);
      if (isStaffOf(actor, ticket.buildingId)) return next;
      if (next.reporterLeft && next.reason) next.hasWrittenSinceLeaving = true;
      if (next.status === "closed" && findActiveDanger(ticket))
        throw new DangerOpenError();
      return next.status === "cancelled" && hasOwnDanger(ticket) ? ticket : next;
    };
    const { before, after } = await changeTicket(tx, { id, actor, ifMatch }, change);
    if (after === before) {
      await saveWithdrawalAsComment(tx, after, statusChange.reason ?? "", actor);
      return loadTicketView(tx, after, names);
    }
    const isStaff = isStaffOf(actor, after.buildingId);
    await handleStatusChange(tx, before, after, actor.userId, { isByReporter: !isStaff });
    if (isEmergency && statusChange.to === "open")
      return loadTicketView(
        tx,
        await raiseDeclaredAlarm(tx, after, dangers, actor, names),
        names,
      );
    if (isStaff || isEmergency === false) return loadTicketView(tx, after, names);
    return loadTicketView(tx, await raiseAlarmIfNew(tx, after, dangers, names), names);
  });
});

/**
 * Used when a reporter cancels a ticket that reports a danger, such as a gas leak. The ticket stays open, and the
 * reporter's reason is stored as a comment, so that staff can decide whether the danger is over.
 */
async function saveWithdrawalAsComment(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  reason: string,
  actor: Actor,
): Promise<void> {
  const comment: CommentDoc = {
    _id: newId(),
    ticketId: ticket._id,
    authorId: actor.userId,
    body: reason.trim(),
    visibility: "public",
    isWithdrawal: true,
    version: 1,
    createdAt: tx.now,
    updatedAt: tx.now,
  };
  comments(tx).later.insertOne(comment);
  await publishReply(tx, ticket, comment, actor);
  await updateAwaitsReply(tx, ticket, actor);
}
