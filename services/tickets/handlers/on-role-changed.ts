import type { HandlersOf } from "#backbone";
import { releaseTickets } from "../release.ts";
import { leaveTeams } from "../teams/team.ts";
import { worksFor } from "../works-for.ts";

export const onRoleChanged = {
  /** The person may still have another role in the building, or have the same one again. */
  "user.role_changed": {
    handle: async ({ payload }, tx, { call }) => {
      const { userId, role, buildingId, change, actorId } = payload;
      if (
        change === "granted" ||
        buildingId === null ||
        (role !== "staff" && role !== "manager")
      )
        return;
      if (await worksFor(call, userId, buildingId)) return;
      await leaveTeams(tx, userId, buildingId);
      await releaseTickets(tx, userId, { buildingId }, { actorId, reason: "role_ended" });
    },
    batch: false,
  },
} satisfies HandlersOf<"tickets">;
