import type { HandlersOf } from "#backbone";
import { tickets } from "../repository.ts";

export const onResidentUnverified = {
  /**
   * Marks the resident's unfinished tickets for the unit, so that staff see that the reporter has moved out. The former
   * resident can still read these tickets.
   */
  "resident.unverified": async ({ payload }, tx) => {
    const { userId, unitId, reason } = payload;
    if (reason === "rejected") return;
    const reporterTickets = {
      reporterId: userId,
      unitId,
      status: { $nin: ["closed" as const, "cancelled" as const] },
    };
    await tickets(tx).updateMany(reporterTickets, {
      $set: { reporterLeft: true },
      $inc: { version: 1 },
    });
  },
} satisfies HandlersOf<"tickets">;
