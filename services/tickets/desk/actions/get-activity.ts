import { MINUTE_MS } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { tickets } from "../../repository.ts";
import { ENDED_AT } from "../filter.ts";
import { deskIndex } from "../indexes.ts";

interface Group {
  /** Weeks count from 1. */
  _id: { opened: number; ended: number; category: string; isCancelled: boolean };
  count: number;
  ms: number;
}

const add = (groups: readonly Group[], field: "count" | "ms" = "count"): number =>
  groups.reduce((sum, group) => sum + group[field], 0);

export const getActivity = implement("tickets.getActivity", async ({ params, store }) => {
  const bounds = params.bounds.map((bound) => new Date(bound));
  const findWeek = (time: unknown): object => ({
    $size: { $filter: { input: bounds, cond: { $lte: ["$$this", time] } } },
  });
  // A ticket that was opened or has ended since then has also changed since then.
  const $match = {
    buildingId: params.buildingId,
    updatedAt: { $gte: bounds[0] },
    "desk.merged": false,
  };
  const $group = {
    _id: {
      opened: findWeek("$createdAt"),
      ended: findWeek(ENDED_AT),
      category: "$category",
      isCancelled: { $eq: ["$status", "cancelled"] },
    },
    count: { $sum: 1 },
    ms: { $sum: { $subtract: [ENDED_AT, "$createdAt"] } },
  };
  const groups = await tickets(store.db)
    .aggregate<Group>([{ $match }, { $group }], { hint: deskIndex("updated", true) })
    .toArray();
  const byWeek = (field: "opened" | "ended"): Group[][] =>
    bounds.slice(1).map((_, at) => groups.filter(({ _id }) => _id[field] === at + 1));
  const [opened, ended] = [byWeek("opened"), byWeek("ended")];
  const resolved = ended.flat().filter(({ _id }) => !_id.isCancelled);
  const categories = Map.groupBy(opened.flat(), ({ _id }) => _id.category);
  return {
    opened: opened.map((week) => add(week)),
    ended: ended.map((week) => add(week)),
    byCategory: Object.fromEntries(
      [...categories].map(([name, all]) => [name, add(all)]),
    ),
    resolved: add(resolved),
    minutesToResolve: Math.round(add(resolved, "ms") / MINUTE_MS),
  };
});
