/** Comments across a merge. Answers reach every reporter, and no reporter reads what another has written. */

import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { type Actor, isStaffOf } from "#shared/actor";
import { publishComment } from "../events.ts";
import type { CommentDoc, TicketDoc } from "../model.ts";
import { comments, tickets } from "../repository.ts";
import { FINAL } from "../states.ts";
import { findStandIns } from "../teams/team.ts";

/** Each duplicate gets a copy, which stays with it if it is separated again. Who comes to the house is no business of somebody who has moved out. */
export async function copyToDuplicates(
  tx: Tx<"tickets">,
  comment: CommentDoc,
  authorId: string,
): Promise<void> {
  const duplicates = await tickets(tx)
    .find({
      "mergedInto.id": comment.ticketId,
      status: { $nin: [...FINAL] },
      reporterLeft: false,
    })
    .toArray();
  for (const duplicate of duplicates) {
    const copy = {
      ...comment,
      _id: newId(),
      ticketId: duplicate._id,
      copyOf: comment._id,
    };
    comments(tx).later.insertOne(copy);
    publishComment(tx, duplicate, copy, authorId);
  }
}

/** Tells of a public comment. A duplicate is looked after by whoever has its main ticket now. */
export async function announceComment(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  comment: CommentDoc,
  actor: Actor,
): Promise<void> {
  const main =
    ticket.mergedInto && (await tickets(tx).findOne({ _id: ticket.mergedInto.id }));
  const caredFor = main
    ? { ...ticket, assigneeId: main.assigneeId, teamId: main.teamId ?? null }
    : ticket;
  const isAnswer = isStaffOf(actor, ticket.buildingId);
  const watcherIds = isAnswer ? undefined : await findStandIns(tx, caredFor);
  publishComment(tx, caredFor, comment, actor.userId, { watcherIds, main });
}
