import { isStaffOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { raiseAlarmIfNew, raiseDeclaredAlarm } from "../alarm.ts";
import { detectDangers, findActiveDanger, hasOwnDanger } from "../danger.ts";
import { DangerOpenError } from "../errors.ts";
import { publishReply } from "../merging/comments.ts";
import { newComment, type TicketDoc } from "../model.ts";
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
  const { to, reason = "" } = statusChange;
  // The reason for closing is not checked, because it is often thanks that name the danger that is over.
  const canAlarm = to === "open" || to === "cancelled";
  const dangers =
    canAlarm && reason && isEmergency !== false
      ? detectDangers({ title: "", description: reason })
      : [];
  const reportsDanger = isEmergency || dangers.length > 0;
  const names = await loadNamesByTicketId(context, id);
  function change(ticket: TicketDoc, now: Date): TicketDoc {
    const next = decide(ticket, statusChange, actor, now);
    if (isStaffOf(actor, ticket.buildingId)) return next;
    if (next.reporterLeft && next.reason) next.hasWrittenSinceLeaving = true;
    if (to === "closed" && findActiveDanger(ticket)) throw new DangerOpenError();
    return to === "cancelled" && (reportsDanger || hasOwnDanger(ticket)) ? ticket : next;
  }
  return store.inTransaction(async (tx) => {
    const { before, after } = await changeTicket(tx, { id, actor, ifMatch }, (ticket) =>
      change(ticket, tx.now),
    );
    const isStaff = isStaffOf(actor, after.buildingId);
    // A withdrawal leaves a danger on the desk. Its reason becomes a comment, and staff decide whether the danger is over.
    const staysOpen = after === before;
    if (staysOpen) {
      const comment = newComment(id, actor.userId, reason, tx.now, {
        isWithdrawal: true,
      });
      comments(tx).later.insertOne(comment);
      await publishReply(tx, after, comment, actor);
    } else
      await handleStatusChange(tx, before, after, actor.userId, {
        isByReporter: !isStaff,
      });
    const ticket =
      isEmergency && (to === "open" || staysOpen)
        ? await raiseDeclaredAlarm(tx, after, dangers, actor, names)
        : await raiseAlarmIfNew(tx, after, isStaff ? [] : dangers, names);
    if (staysOpen) await updateAwaitsReply(tx, ticket, actor);
    return loadTicketView(tx, ticket, names);
  });
});
