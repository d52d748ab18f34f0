import { implement } from "#shared/domain/implement";
import { handleAssignment } from "../../assignment.ts";
import { assign } from "../../edits.ts";
import { AssigneeNotStaffError } from "../../errors.ts";
import { tickets } from "../../repository.ts";
import { isAssignable } from "../../works-for.ts";
import { changeMany } from "../bulk.ts";

export const assignMany = implement(
  "tickets.assignMany",
  async ({ params, actor, call, store }) => {
    const { ids, assigneeId, reason } = params;
    const isBulk = ids.length > 1;
    const buildingIds: string[] = await tickets(store.db).distinct("buildingId", {
      _id: { $in: ids },
    });
    const allowedBuildingIds = await Promise.all(
      buildingIds.map(async (id) =>
        assigneeId === null || (await isAssignable(call, assigneeId, id))
          ? id
          : undefined,
      ),
    );
    return store.inTransaction((tx) =>
      changeMany(tx, {
        ids,
        actor,
        reason,
        decide(ticket) {
          if (!allowedBuildingIds.includes(ticket.buildingId))
            throw new AssigneeNotStaffError();
          return assign(ticket, assigneeId, tx.now);
        },
        afterSave: (before, after) =>
          handleAssignment(tx, before, after, actor.userId, isBulk),
      }),
    );
  },
);
