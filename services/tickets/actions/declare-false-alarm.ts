import { implement } from "#shared/domain/implement";
import { REASONS } from "#shared/reasons";
import { findActiveDanger } from "../danger.ts";
import { prioritise } from "../edits.ts";
import { NoDangerError } from "../errors.ts";
import { publishUpdated } from "../events.ts";
import { sendComment } from "../merging/comments.ts";
import { lowerDuplicates } from "../merging/priorities.ts";
import { newComment, type TicketDoc } from "../model.ts";
import { loadNamesByTicketId } from "../names.ts";
import { updateAwaitsReply } from "../reply-mark.ts";
import { changeTicket, comments, saveTicket } from "../repository.ts";
import { isStaffFor } from "../rights.ts";
import { handleStatusChange } from "../status-effects.ts";
import { setTimers } from "../timers.ts";
import { recordFirstResponse, transition } from "../transitions.ts";
import { loadTicketView } from "../views.ts";

/** Ends the danger of a ticket and of its duplicates, and tells their reporters. All of it happens, or nothing. */
export const declareFalseAlarm = implement(
  "tickets.declareFalseAlarm",
  async (context) => {
    const { params, actor, ifMatch, store } = context;
    const { id, message, priority = "normal", resolve, toFormerReporter } = params;
    const names = await loadNamesByTicketId(context, id);
    const { userId: actorId } = actor;
    const reason = REASONS.falseAlarm;
    return store.inTransaction(async (tx) => {
      const endDanger = (ticket: TicketDoc): TicketDoc => {
        if (!findActiveDanger(ticket)) throw new NoDangerError();
        return prioritise(recordFirstResponse(ticket, tx.now), priority, tx.now);
      };
      const { after } = await changeTicket(
        tx,
        { id, actor, ifMatch, reason },
        endDanger,
        isStaffFor,
      );
      publishUpdated(tx, after, actorId);
      await lowerDuplicates(tx, after, { actorId, reason }, { isFalseAlarm: true });
      // A reporter who has moved out gets no resolution, so a message to them is always a comment.
      if (!resolve || toFormerReporter) {
        const comment = newComment(after._id, actorId, message, tx.now, {
          ...(toFormerReporter && { toFormerReporter }),
        });
        comments(tx).later.insertOne(comment);
        await sendComment(tx, after, comment, actor, toFormerReporter);
      }
      if (!resolve) {
        await setTimers(tx, after);
        await updateAwaitsReply(tx, after, actor);
        return loadTicketView(tx, after, names);
      }
      const step = { to: "resolved", resolution: message, skipStart: true } as const;
      const resolved = transition(after, step, actor, tx.now);
      await saveTicket(tx, after, resolved, { actorId });
      await handleStatusChange(tx, after, resolved, actorId);
      return loadTicketView(tx, resolved, names);
    });
  },
);
