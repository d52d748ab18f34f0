import { DateTime } from "luxon";
import pLimit from "p-limit";
import { NotFoundError } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { startOfDayAfter } from "#shared/business-time";
import { implement } from "#shared/domain/implement";
import { createTolerantReader, type TolerantReader } from "#shared/domain/reader";
import { BUILDINGS_AT_ONCE } from "../start/work.ts";

const WEEKS = 8;

async function loadActivity({ one }: TolerantReader, buildingId: string, now: DateTime) {
  const first = startOfDayAfter(now.startOf("week"), -7 * (WEEKS - 1));
  const mondays = Array.from({ length: WEEKS + 1 }, (_, at) =>
    startOfDayAfter(first, 7 * at),
  );
  const bounds = mondays.map((monday) => monday.toJSDate().toISOString());
  const [tickets, late, usage] = await Promise.all([
    one("tickets.getActivity", { buildingId, bounds }),
    one("tickets.list", { buildingId, overdue: true, sort: "due", limit: 5 }),
    one("booking.getUsage", {
      buildingId,
      from: bounds[0] ?? "",
      to: bounds[WEEKS] ?? "",
    }),
  ]);
  return {
    weeks: mondays.slice(0, -1).map((monday) => ({
      from: monday.toISODate() ?? "",
      to: startOfDayAfter(monday, 6).toISODate() ?? "",
    })),
    tickets,
    overdue:
      late?.items.map(({ id, title, unitName, dueAt }) => ({
        id,
        title,
        unitName,
        dueAt,
      })) ?? null,
    rooms: usage?.items ?? null,
  };
}

export const overview = implement(
  "stream.overview",
  async ({ params: { buildingIds, timeZone: zone }, actor, call, now }) => {
    if (!buildingIds.every((id) => isManagerOf(actor, id)))
      throw new NotFoundError("The building");
    const reader = createTolerantReader(call);
    const { one } = reader;
    const items = await pLimit(BUILDINGS_AT_ONCE).map(buildingIds, async (buildingId) => {
      const [money, totals, activity] = await Promise.all([
        one("billing.getOverview", { buildingId }),
        one("tickets.totals", { buildingId, status: ["open", "in_progress"] }),
        zone && loadActivity(reader, buildingId, DateTime.fromJSDate(now, { zone })),
      ]);
      const tickets = totals && {
        open: totals.total,
        overdue: totals.overdue,
        unassigned: totals.unassigned,
        urgent: totals.byPriority.urgent ?? 0,
      };
      return { buildingId, money, tickets, ...(activity && { activity }) };
    });
    return { items };
  },
);
