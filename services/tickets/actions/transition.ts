import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { type Actor, isStaffOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { raiseDeclared, raiseFor } from "../alarm.ts";
import { dangersOf, hasOwnDanger } from "../danger.ts";
import { announceComment } from "../merging/comments.ts";
import {
  type CommentDoc,
  transition as decide,
  stepOf,
  type TicketDoc,
} from "../model.ts";
import { namesBefore } from "../names.ts";
import { markReply } from "../reply-mark.ts";
import { changeTicket, comments } from "../repository.ts";
import { stepTaken } from "../steps.ts";
import { viewTicket } from "../views.ts";

export const transition = implement("tickets.transition", async (context) => {
  const { params, actor, ifMatch, store } = context;
  const { id, isEmergency, keepDangerOpen, ...asked } = params;
  const step = stepOf(asked);
  const reason = step.to === "open" && step.reason;
  const dangers = reason ? dangersOf({ title: "", description: reason }) : [];
  const names = await namesBefore(context, id);
  return store.inTransaction(async (tx) => {
    const change = (ticket: TicketDoc): TicketDoc => {
      const next = decide(ticket, step, actor, tx.now);
      const isWithdrawal =
        step.to === "cancelled" && !isStaffOf(actor, ticket.buildingId);
      return keepDangerOpen && isWithdrawal && hasOwnDanger(ticket) ? ticket : next;
    };
    const { before, after } = await changeTicket(tx, { id, actor, ifMatch }, change);
    if (after === before) {
      await passOnWithdrawal(tx, after, step.reason ?? "", actor);
      return viewTicket(after, names);
    }
    const isStaff = isStaffOf(actor, after.buildingId);
    await stepTaken(tx, before, after, actor.userId, { isByReporter: !isStaff });
    if (isEmergency && step.to === "open")
      return viewTicket(await raiseDeclared(tx, after, dangers, actor, names), names);
    if (isStaff || isEmergency === false) return viewTicket(after, names);
    return viewTicket(await raiseFor(tx, after, dangers, names), names);
  });
});

/** The ticket stays open. Staff read the reason as a comment, and decide whether the danger is over. */
async function passOnWithdrawal(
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
  await comments(tx).insertOne(comment);
  await announceComment(tx, ticket, comment, actor);
  await markReply(tx, ticket, actor);
}
