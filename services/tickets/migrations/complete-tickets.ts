/** A migration that completes the fields of tickets that releases before 1.9.0 have stored. */
import type { Db } from "mongodb";
import { tickets } from "../repository.ts";
import { DONE_STATUSES } from "../states.ts";

export async function completeTickets(db: Db): Promise<void> {
  const set = (filter: object, fields: object) =>
    tickets(db).updateMany(filter, [{ $set: fields }]);
  const absent = { $exists: false };
  await set({ source: absent }, { source: "app" });
  await set(
    { toldDanger: absent, "dangers.0": { $exists: true } },
    { toldDanger: { $first: "$dangers" } },
  );
  // A mark that does not say who waits counts for the ticket's own reporter.
  await set({ awaitsReply: true, "awaitingIds.0": absent }, { awaitingIds: ["$_id"] });
  await set(
    { status: { $in: DONE_STATUSES }, visitAt: { $ne: null } },
    { visitAt: null },
  );
}
