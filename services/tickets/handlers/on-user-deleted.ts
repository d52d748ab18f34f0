import type { HandlersOf } from "#backbone";
import { forgetName } from "#shared/directory/name-handlers";
import { alarms } from "../alarm-limit.ts";
import { unassignTickets } from "../assignment.ts";
import { attachments } from "../attachments.ts";
import { UNASSIGNED } from "../desk/desk.ts";
import { removeUserFromViews } from "../desk/views.ts";
import { removeUserFromHistory } from "../history.ts";
import { comments, tickets } from "../repository.ts";
import { removeFromTeams } from "../teams/team.ts";

export const onUserDeleted = {
  /**
   * Removes all references to a deleted user. Their tickets and comments are kept, and show a "former resident" as the
   * author.
   */
  "user.deleted": async ({ payload }, tx) => {
    await forgetName(tx, payload.userId);
    await unassignTickets(
      tx,
      payload.userId,
      {},
      { actorId: "system:tickets", reason: "account_deleted" },
    );
    // If staff have recorded a ticket for a resident, its `caller` is that resident. Otherwise it is somebody else.
    await tickets(tx).updateMany(
      { reporterId: payload.userId, recordedById: { $ne: null } },
      { $set: { caller: null } },
    );
    await tickets(tx).updateMany(
      { reporterId: payload.userId },
      {
        $set: { reporterId: null },
        $unset: { formerUnitIds: "", absences: "" },
        $inc: { version: 1 },
      },
    );
    await comments(tx).updateMany(
      { authorId: payload.userId },
      { $set: { authorId: null } },
    );
    const uploaderFilter = { uploaderId: payload.userId };
    await attachments(tx).updateMany(uploaderFilter, { $set: { uploaderId: null } });
    const contractorFilter = { "work.contractorId": payload.userId };
    await tickets(tx).updateMany(contractorFilter, {
      $set: { "work.contractorId": null },
      $inc: { version: 1 },
    });
    // Also remove the user as the assignee of closed and cancelled tickets. The user's other tickets are already
    // unassigned.
    const unassignedFields = { assigneeId: null, "desk.assignee": UNASSIGNED };
    await tickets(tx).updateMany(
      { assigneeId: payload.userId },
      { $set: unassignedFields, $inc: { version: 1 } },
    );
    // The caller is removed too. With a caller but no `recordedById`, the reporter would count as the member of staff,
    // and would lose the ticket.
    await tickets(tx).updateMany(
      { recordedById: payload.userId },
      { $set: { recordedById: null, caller: null }, $inc: { version: 1 } },
    );
    await alarms(tx).deleteOne({ _id: payload.userId });
    await removeUserFromViews(tx, payload.userId);
    await removeFromTeams(tx, payload.userId);
    await removeUserFromHistory(tx, payload.userId);
  },
} satisfies HandlersOf<"tickets">;
