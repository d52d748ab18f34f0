import pLimit from "p-limit";
import { NotFoundError } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { toLocalDate, toTimestamp } from "#shared/days";
import { implement } from "#shared/domain/implement";
import { createTolerantReader, type TolerantReader } from "#shared/domain/reader";

const ACTIVITY_WEEKS = 8;
/**
 * The number of buildings whose activity is loaded at once. It keeps a manager of many buildings from using up the
 * connections of other services.
 */
const BUILDING_CONCURRENCY = 5;

async function loadActivity(
  { get: tryCall }: TolerantReader,
  buildingId: string,
  now: Date,
  timeZone: string,
) {
  const today = toLocalDate(now, timeZone);
  const firstMonday = today.subtract({
    weeks: ACTIVITY_WEEKS - 1,
    days: today.dayOfWeek - 1,
  });
  const mondays = Array.from({ length: ACTIVITY_WEEKS + 1 }, (_, week) =>
    firstMonday.add({ weeks: week }),
  );
  const bounds = mondays.map((monday) =>
    new Date(toTimestamp(monday, timeZone)).toISOString(),
  );
  const [tickets, overduePage, usage] = await Promise.all([
    tryCall("tickets.getActivity", { buildingId, bounds }),
    tryCall("tickets.list", { buildingId, overdue: true, sort: "due", limit: 5 }),
    tryCall("booking.getUsage", {
      buildingId,
      from: bounds[0] ?? "",
      to: bounds[ACTIVITY_WEEKS] ?? "",
    }),
  ]);
  return {
    weeks: mondays.slice(0, -1).map((monday) => ({
      from: monday.toString(),
      to: monday.add({ days: 6 }).toString(),
    })),
    tickets,
    overdue:
      overduePage?.items.map(({ id, title, unitName, dueAt }) => ({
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
    const [money, tickets, activities] = await Promise.all([
      reader.list("billing.listOverviews", { buildingIds }),
      reader.list("tickets.countActive", { buildingIds }),
      zone
        ? pLimit(BUILDING_CONCURRENCY).map(buildingIds, (id) =>
            loadActivity(reader, id, now, zone),
          )
        : [],
    ]);
    const items = buildingIds.map((buildingId, index) => ({
      buildingId,
      money: money[index] ?? null,
      tickets: tickets[index] ?? null,
      ...(activities[index] && { activity: activities[index] }),
    }));
    return { items };
  },
);
