import type { HandlersOf } from "#backbone";
import { UNFINISHED_STATUSES } from "../desk/indexes.ts";
import { loadHomeIds, saveReporterLeft, undoAbsences } from "../reporter-home.ts";
import { tickets } from "../repository.ts";
import { announceVisits } from "../visit.ts";

export const onResident = {
  /**
   * Updates `reporterLeft` in the person's tickets, because a move-out may have been undone. The residency
   * service is asked where the person lives now, because the event may be outdated.
   */
  "resident.verified": {
    handle: async (event, tx, { call }) => {
      const { payload, timestamp } = event;
      const { userId: reporterId, buildingId } = payload;
      // A ticket may have been closed while its reporter was away.
      const $or = [{ status: { $in: UNFINISHED_STATUSES } }, { reporterLeft: true }];
      const ownTickets = await tickets(tx)
        .find({ reporterId, buildingId, $or })
        .toArray();
      const homeIds =
        ownTickets.length > 0 ? await loadHomeIds(call, { reporterId, buildingId }) : [];
      for (const ticket of ownTickets)
        await saveReporterLeft(tx, ticket, homeIds, undefined, timestamp);
      await undoAbsences(tx, event);
      await announceVisits(tx, payload);
    },
    batch: false,
  },
} satisfies HandlersOf<"tickets">;
