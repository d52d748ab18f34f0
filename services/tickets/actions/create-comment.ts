import { isStaffOf } from "#shared/actor";
import { toReportedDanger } from "#shared/danger/kinds";
import { implement } from "#shared/domain/implement";
import { raiseAlarmIfNew, raiseDeclaredAlarm } from "../alarm.ts";
import { detectDangers } from "../danger.ts";
import { comment as decide } from "../edits.ts";
import { sendComment } from "../merging/comments.ts";
import { type CommentDoc, newComment, type TicketDoc } from "../model.ts";
import { loadNamesByTicketId } from "../names.ts";
import { updateAwaitsReply } from "../reply-mark.ts";
import { changeTicket, comments } from "../repository.ts";
import { canWorkOn } from "../rights.ts";
import { viewComment } from "../views.ts";

export const createComment = implement("tickets.createComment", async (context) => {
  const { params, actor, ifMatch, store, now } = context;
  const { id, body, visibility = "public", isEmergency, toFormerReporter } = params;
  const dangers = detectDangers({ title: "", description: body });
  if (!isEmergency && dangers.length === 0)
    context.deps.dailyLimit.count("comments", actor, now);
  const fields = newComment(id, actor.userId, body, now, {
    visibility,
    ...(isEmergency === false && { deniedDangers: dangers.map(toReportedDanger) }),
  });
  const names = await loadNamesByTicketId(context, id, [actor.userId]);
  return store.inTransaction(async (tx) => {
    const applyComment = (ticket: TicketDoc) => decide(ticket, visibility, actor, tx.now);
    const { after } = await changeTicket(
      tx,
      { id, actor, ifMatch },
      applyComment,
      canWorkOn,
    );
    const isByStaff = isStaffOf(actor, after.buildingId);
    const doc: CommentDoc = {
      ...fields,
      ...(isByStaff && toFormerReporter && { toFormerReporter }),
    };
    comments(tx).later.insertOne(doc);
    if (visibility === "public")
      await sendComment(tx, after, doc, actor, toFormerReporter);
    const currentTicket = isEmergency
      ? await raiseDeclaredAlarm(tx, after, dangers, actor, names)
      : await raiseAlarmIfNew(
          tx,
          after,
          isByStaff || isEmergency === false ? [] : dangers,
          names,
        );
    if (visibility === "public") await updateAwaitsReply(tx, currentTicket, actor);
    return viewComment(doc, names);
  });
});
