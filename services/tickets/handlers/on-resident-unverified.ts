import type { HandlersOf } from "#backbone";
import { tickets } from "../repository.ts";

export const onResidentUnverified = {
  /** Shows staff that the reporter has moved out. Former residents can still read their tickets. */
  "resident.unverified": async ({ payload }, tx) => {
    const { userId, unitId, reason } = payload;
    if (reason === "rejected") return;
    const own = {
      reporterId: userId,
      unitId,
      status: { $nin: ["closed" as const, "cancelled" as const] },
    };
    await tickets(tx).updateMany(own, {
      $set: { reporterLeft: true },
      $inc: { version: 1 },
    });
  },
} satisfies HandlersOf<"tickets">;
