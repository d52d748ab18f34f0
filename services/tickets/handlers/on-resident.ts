import type { Call, HandlersOf, IncomingEvent, Tx } from "#backbone";
import { UNFINISHED_STATUSES } from "../desk/indexes.ts";
import { loadHomeIds, saveReporterLeft, undoAbsences } from "../reporter-home.ts";
import { tickets } from "../repository.ts";
import { announceVisits } from "../visit.ts";

/**
 * Updates `reporterLeft` in a person's unfinished tickets. The residency service is asked where the person lives now,
 * because the event may be outdated. A former resident can still read these tickets.
 */
async function checkReporter(
  tx: Tx<"tickets">,
  call: Call,
  { payload, timestamp }: IncomingEvent<"resident.verified" | "resident.unverified">,
  leftUnitId?: string,
): Promise<void> {
  const { userId: reporterId, buildingId } = payload;
  const ownTickets = await tickets(tx)
    .find({ reporterId, buildingId, status: { $in: UNFINISHED_STATUSES } })
    .toArray();
  if (ownTickets.length === 0) return;
  const homeIds = await loadHomeIds(call, { reporterId, buildingId });
  for (const ticket of ownTickets)
    await saveReporterLeft(tx, ticket, homeIds, leftUnitId, timestamp);
}

export const onResident = {
  "resident.verified": {
    handle: async (event, tx, { call }) => {
      await checkReporter(tx, call, event);
      await undoAbsences(tx, event);
      await announceVisits(tx, event.payload);
    },
    batch: false,
  },
  "resident.unverified": {
    handle: async (event, tx, { call }) => {
      if (event.payload.reason !== "rejected")
        await checkReporter(tx, call, event, event.payload.unitId);
    },
    batch: false,
  },
} satisfies HandlersOf<"tickets">;
