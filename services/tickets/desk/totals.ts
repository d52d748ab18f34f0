/**
 * Counts tickets by status, priority and category. The grouped fields are all in the index, so the tickets usually need
 * not be read.
 */
import type { Db, Filter } from "mongodb";
import type { TicketDoc } from "../model.ts";
import { tickets } from "../repository.ts";
import { PRIORITIES, UNASSIGNED } from "./desk.ts";
import { hintOf, whereOf } from "./page.ts";
import { keepUnfinished, type Scope } from "./scope.ts";
import { type parseSearchWords, planWordSearch } from "./words.ts";

interface TicketGroup {
  _id: {
    status: string;
    rank: number;
    category: string;
    overdue: boolean;
    breached: boolean;
    unassigned: boolean;
  };
  count: number;
}

export interface CountQuery {
  scopes: readonly Scope[];
  filter: readonly Filter<TicketDoc>[];
  words: ReturnType<typeof parseSearchWords>;
}

const buildPipeline = (
  scope: Scope,
  filter: CountQuery["filter"],
  now: Date,
  extraKeys: object = {},
) => [
  { $match: whereOf(scope, filter, "created") },
  {
    $group: {
      _id: {
        ...extraKeys,
        status: "$status",
        rank: "$desk.rank",
        category: "$category",
        overdue: { $and: ["$desk.runs", { $lt: ["$desk.dueAt", now] }] },
        breached: "$desk.breached",
        unassigned: { $eq: ["$desk.assignee", UNASSIGNED] },
      },
      count: { $sum: 1 },
    },
  },
];

export async function computeTotals(
  db: Db,
  { scopes, filter, words }: CountQuery,
  now: Date,
) {
  const groupsByScope = await Promise.all(
    scopes.map(async (scope) => {
      const wordSearch = await planWordSearch(db, scope, words);
      const pipeline = buildPipeline(scope, [...filter, ...wordSearch.filter], now);
      return tickets(db)
        .aggregate<TicketGroup>(
          pipeline,
          hintOf(scope, "created", wordSearch.usesWordIndex),
        )
        .toArray();
    }),
  );
  return summariseGroups(groupsByScope.flat());
}

/** Counts the tickets that are open or in progress with one command, and returns a function that gives a building's totals. */
export async function countActiveByBuilding(db: Db, wholeScope: Scope, now: Date) {
  const scope = keepUnfinished(wholeScope);
  const filter: CountQuery["filter"] = [{ status: { $in: ["open", "in_progress"] } }];
  const groups = await tickets(db)
    .aggregate<TicketGroup & { _id: { buildingId: string } }>(
      buildPipeline(scope, filter, now, { buildingId: "$buildingId" }),
      hintOf(scope, "created", false),
    )
    .toArray();
  const groupsByBuilding = Map.groupBy(groups, ({ _id }) => _id.buildingId);
  return (buildingId: string) => summariseGroups(groupsByBuilding.get(buildingId) ?? []);
}

export async function countTickets(db: Db, query: CountQuery): Promise<number> {
  const counts = await Promise.all(
    query.scopes.map(async (scope) => {
      const wordSearch = await planWordSearch(db, scope, query.words);
      const filter = whereOf(scope, [...query.filter, ...wordSearch.filter], "created");
      return tickets(db).countDocuments(
        filter,
        hintOf(scope, "created", wordSearch.usesWordIndex),
      );
    }),
  );
  return counts.reduce((sum, count) => sum + count, 0);
}

export function summariseGroups(groups: readonly TicketGroup[]) {
  const sumCounts = (selectedGroups: readonly TicketGroup[]): number =>
    selectedGroups.reduce((total, { count }) => total + count, 0);
  const countBy = (getName: (group: TicketGroup) => string): Record<string, number> => {
    const names = [...new Set(groups.map(getName))];
    return Object.fromEntries(
      names.map((name) => [
        name,
        sumCounts(groups.filter((group) => getName(group) === name)),
      ]),
    );
  };
  return {
    total: sumCounts(groups),
    overdue: sumCounts(groups.filter(({ _id }) => _id.overdue)),
    breached: sumCounts(groups.filter(({ _id }) => _id.breached)),
    unassigned: sumCounts(groups.filter(({ _id }) => _id.unassigned)),
    byStatus: countBy(({ _id }) => _id.status),
    byPriority: countBy(({ _id }) => PRIORITIES[_id.rank] ?? ""),
    byCategory: countBy(({ _id }) => _id.category),
  };
}
