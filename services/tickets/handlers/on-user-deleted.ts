import type { HandlersOf } from "#backbone";
import { forgetName } from "#shared/directory/follow";
import { alarms } from "../alarm-limit.ts";
import { attachments } from "../attachments.ts";
import { NOBODY } from "../desk/desk.ts";
import { leaveViews } from "../desk/views.ts";
import { forgetInHistory } from "../history.ts";
import { releaseTickets } from "../release.ts";
import { comments, tickets } from "../repository.ts";
import { leaveTeams } from "../teams/team.ts";

export const onUserDeleted = {
  /** Tickets remain under "former resident". */
  "user.deleted": async ({ payload }, tx) => {
    await forgetName(tx, payload.userId);
    await releaseTickets(
      tx,
      payload.userId,
      {},
      { actorId: "system:tickets", reason: "account_deleted" },
    );
    await tickets(tx).updateMany(
      { reporterId: payload.userId },
      { $set: { reporterId: null }, $inc: { version: 1 } },
    );
    await comments(tx).updateMany(
      { authorId: payload.userId },
      { $set: { authorId: null } },
    );
    const uploaded = { uploaderId: payload.userId };
    await attachments(tx).updateMany(uploaded, { $set: { uploaderId: null } });
    const theirs = { "work.contractorId": payload.userId };
    await tickets(tx).updateMany(theirs, {
      $set: { "work.contractorId": null },
      $inc: { version: 1 },
    });
    // The name is also removed from closed tickets.
    const nobody = { assigneeId: null, "desk.assignee": NOBODY };
    await tickets(tx).updateMany(
      { assigneeId: payload.userId },
      { $set: nobody, $inc: { version: 1 } },
    );
    await tickets(tx).updateMany(
      { recordedById: payload.userId },
      { $set: { recordedById: null }, $inc: { version: 1 } },
    );
    await alarms(tx).deleteOne({ _id: payload.userId });
    await leaveViews(tx, payload.userId);
    await leaveTeams(tx, payload.userId);
    await forgetInHistory(tx, payload.userId);
  },
} satisfies HandlersOf<"tickets">;
