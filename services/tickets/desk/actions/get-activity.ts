import { MINUTE_MS } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { tickets } from "../../repository.ts";
import { ENDED_AT } from "../filter.ts";
import { getDeskIndexName } from "../indexes.ts";

interface TicketGroup {
  /**
   * `opened` and `ended` are the weeks in which the tickets were created and ended. The first requested week is 1, and
   * 0 means earlier or never.
   */
  _id: { opened: number; ended: number; category: string; isCancelled: boolean };
  count: number;
  ms: number;
}

const sumGroups = (
  groups: readonly TicketGroup[],
  field: "count" | "ms" = "count",
): number => groups.reduce((sum, group) => sum + group[field], 0);

export const getActivity = implement("tickets.getActivity", async ({ params, store }) => {
  const weekBoundaries = params.bounds.map((bound) => new Date(bound));
  const buildWeekExpression = (time: unknown): object => ({
    $size: { $filter: { input: weekBoundaries, cond: { $lte: ["$$this", time] } } },
  });
  // The filter on `updatedAt` keeps all relevant tickets, because a ticket that was created or ended in the requested
  // weeks has been updated since their start.
  const $match = {
    buildingId: params.buildingId,
    updatedAt: { $gte: weekBoundaries[0] },
    "desk.merged": false,
  };
  const $group = {
    _id: {
      opened: buildWeekExpression("$createdAt"),
      ended: buildWeekExpression(ENDED_AT),
      category: "$category",
      isCancelled: { $eq: ["$status", "cancelled"] },
    },
    count: { $sum: 1 },
    ms: { $sum: { $subtract: [ENDED_AT, "$createdAt"] } },
  };
  const groups = await tickets(store.db)
    .aggregate<TicketGroup>([{ $match }, { $group }], {
      hint: getDeskIndexName("updated", true),
    })
    .toArray();
  const groupByWeek = (field: "opened" | "ended"): TicketGroup[][] =>
    weekBoundaries
      .slice(1)
      .map((_, index) => groups.filter(({ _id }) => _id[field] === index + 1));
  const [openedByWeek, endedByWeek] = [groupByWeek("opened"), groupByWeek("ended")];
  const resolvedGroups = endedByWeek.flat().filter(({ _id }) => !_id.isCancelled);
  const groupsByCategory = Map.groupBy(openedByWeek.flat(), ({ _id }) => _id.category);
  return {
    opened: openedByWeek.map((week) => sumGroups(week)),
    ended: endedByWeek.map((week) => sumGroups(week)),
    byCategory: Object.fromEntries(
      [...groupsByCategory].map(([name, categoryGroups]) => [
        name,
        sumGroups(categoryGroups),
      ]),
    ),
    resolved: sumGroups(resolvedGroups),
    minutesToResolve: Math.round(sumGroups(resolvedGroups, "ms") / MINUTE_MS),
  };
});
