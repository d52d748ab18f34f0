import pLimit from "p-limit";
import { NotFoundError } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { readerOf } from "#shared/domain/reader";
import { BUILDINGS_AT_ONCE } from "../start/work.ts";

export const overview = implement(
  "stream.overview",
  async ({ params: { buildingIds }, actor, call }) => {
    if (!buildingIds.every((id) => isManagerOf(actor, id)))
      throw new NotFoundError("The building");
    const { one } = readerOf(call);
    const items = await pLimit(BUILDINGS_AT_ONCE).map(buildingIds, async (buildingId) => {
      const [money, totals] = await Promise.all([
        one("billing.getOverview", { buildingId }),
        one("tickets.totals", { buildingId, status: ["open", "in_progress"] }),
      ]);
      const tickets = totals && {
        open: totals.total,
        overdue: totals.overdue,
        unassigned: totals.unassigned,
        urgent: totals.byPriority.urgent ?? 0,
      };
      return { buildingId, money, tickets };
    });
    return { items };
  },
);
