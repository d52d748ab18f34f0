import { newId } from "#backbone/basics";
import { isStaffOf } from "#shared/actor";
import { toReportedDanger } from "#shared/danger/kinds";
import { implement } from "#shared/domain/implement";
import { raiseDeclared, raiseFor } from "../alarm.ts";
import { dangersOf } from "../danger.ts";
import { announceComment, copyToDuplicates } from "../merging/comments.ts";
import {
  type CommentDoc,
  canWorkOn,
  comment as decide,
  type TicketDoc,
} from "../model.ts";
import { namesBefore } from "../names.ts";
import { markReply } from "../reply-mark.ts";
import { changeTicket, comments } from "../repository.ts";
import { viewComment } from "../views.ts";

export const createComment = implement("tickets.createComment", async (context) => {
  const { params, actor, ifMatch, store, now } = context;
  const { id, body, visibility = "public", isEmergency, keepMerged } = params;
  const dangers = dangersOf({ title: "", description: body });
  const stamp = { version: 1, createdAt: now, updatedAt: now };
  const doc: CommentDoc = {
    _id: newId(),
    ticketId: id,
    authorId: actor.userId,
    body: body.trim(),
    visibility,
    ...(isEmergency === false && { deniedDangers: dangers.map(toReportedDanger) }),
    ...stamp,
  };
  const names = await namesBefore(context, id, [actor.userId]);
  return store.inTransaction(async (tx) => {
    const answer = (ticket: TicketDoc) => decide(ticket, visibility, actor, tx.now);
    const { after } = await changeTicket(tx, { id, actor, ifMatch }, answer, canWorkOn);
    await comments(tx).insertOne(doc);
    const isAnswer = isStaffOf(actor, after.buildingId);
    if (visibility === "public") {
      await announceComment(tx, after, doc, actor);
      if (isAnswer || actor.userId !== after.reporterId)
        await copyToDuplicates(tx, doc, actor.userId);
    }
    const current = isEmergency
      ? await raiseDeclared(tx, after, dangers, actor, names, { keepMerged })
      : await raiseFor(
          tx,
          after,
          isAnswer || isEmergency === false ? [] : dangers,
          names,
        );
    if (visibility === "public") await markReply(tx, current, actor);
    return viewComment(doc, names);
  });
});
