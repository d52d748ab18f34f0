/**
 * Reads one page of tickets in any sort order. A cursor says where the previous page ended, so the read starts at that
 * place in the index.
 */

import type { Db, Filter } from "mongodb";
import { CHUNK_SIZE, InvalidInputError, UUID } from "#backbone/basics";
import { DEFAULT_LIMIT, type Page, type PageRequest } from "#backbone/contracts";
import type { TicketDoc } from "../model.ts";
import { tickets } from "../repository.ts";
import { PRIORITIES } from "./desk.ts";
import {
  CONTRACTOR_INDEX,
  getAwaitsReplyIndexName,
  getDeskIndexName,
  getUnfinishedIndexName,
  REPORTER_INDEX,
  SORT_FIELDS,
  type SortOrder,
  WORDS_INDEX,
} from "./indexes.ts";
import type { Sort } from "./schemas.ts";
import type { Scope } from "./scope.ts";
import { type parseSearchWords, planWordSearch } from "./words.ts";

export interface SortSpec {
  order: SortOrder;
  /** 1 for an ascending order, and -1 for a descending order. */
  sign: 1 | -1;
}
const parseSort = (sort: Sort): SortSpec =>
  sort.startsWith("-")
    ? { order: sort.slice(1) as SortOrder, sign: -1 }
    : { order: sort as SortOrder, sign: 1 };

/** A ticket's position in a sort order: the value of the sort field, and the ticket's id to break ties. */
interface SortPosition {
  value: number;
  id: string;
}
const getSortPosition = (
  { _id: id, sla, updatedAt, priority }: TicketDoc,
  order: SortOrder,
): SortPosition => {
  const values = {
    created: 0,
    due: sla.solution.dueAt.getTime(),
    updated: updatedAt.getTime(),
    priority: PRIORITIES.indexOf(priority),
  };
  return { value: values[order], id };
};
const isBefore = (a: SortPosition, b: SortPosition): boolean =>
  a.value < b.value || (a.value === b.value && a.id < b.id);

const CURSOR_PATTERN = new RegExp(
  `^(created|due|updated|priority) (\\d{1,15}) (${UUID})$`,
);

/**
 * Builds the cursor that points to the ticket: the text `order value id` in base64url. It includes the sort order, so
 * that it can't be used with a different order.
 */
export const cursorOf = (ticket: TicketDoc, order: SortOrder): string => {
  const { value, id } = getSortPosition(ticket, order);
  return Buffer.from(`${order} ${value} ${id}`).toString("base64url");
};

/**
 * Returns the position that a cursor points to.
 * @throws InvalidInputError if the cursor is malformed, or was created for a different sort order
 */
function parseCursor(cursor: string, order: SortOrder): SortPosition {
  const text = Buffer.from(cursor, "base64url").toString();
  const [, cursorOrder, value, id] = CURSOR_PATTERN.exec(text) ?? [];
  const isValid =
    cursorOrder === order && Buffer.from(text).toString("base64url") === cursor;
  if (isValid && value !== undefined && id !== undefined)
    return { value: Number(value), id };
  throw new InvalidInputError(
    "The cursor does not belong to this list. Use nextCursor of the previous page with the same sort.",
    {
      errors: [{ path: "/cursor", message: "is not a cursor of this list" }],
    },
  );
}

/**
 * Returns the filters for the tickets after a position. The first finds the remaining tickets with the same sort value,
 * and the second finds all later values. As separate queries, both can seek directly to their start in the index.
 */
function buildFiltersAfter(
  { order, sign }: SortSpec,
  position: SortPosition | undefined,
): Filter<TicketDoc>[] {
  if (!position) return [{}];
  const operator = sign === 1 ? "$gt" : "$lt";
  const idFilter = { _id: { [operator]: position.id } };
  if (order === "created") return [idFilter] as Filter<TicketDoc>[];
  const sortValue = order === "priority" ? position.value : new Date(position.value);
  return [
    { [SORT_FIELDS[order]]: sortValue, ...idFilter },
    { [SORT_FIELDS[order]]: { [operator]: sortValue } },
  ] as Filter<TicketDoc>[];
}

/**
 * Chooses the index for a query. With this hint, MongoDB need not compare query plans, and can't pick a plan that reads
 * whole tickets to filter them.
 */
export function hintOf(
  scope: Scope,
  order: SortOrder,
  usesWordIndex: boolean,
): { hint: string } {
  if (scope.by === "reporter") return { hint: REPORTER_INDEX };
  if (scope.by === "contractor") return { hint: CONTRACTOR_INDEX };
  if (usesWordIndex) return { hint: WORDS_INDEX };
  if (scope.isAwaiting) return { hint: getAwaitsReplyIndexName(order) };
  if (scope.isUnfinished) return { hint: getUnfinishedIndexName(order) };
  return { hint: getDeskIndexName(order, scope.by === "building") };
}

const MIN_SORT_VALUES = {
  created: "",
  due: new Date(0),
  updated: new Date(0),
  priority: 0,
} as const;
/**
 * Combines the scope (the tickets that the caller may see) and the filters into one MongoDB filter. MongoDB filters
 * within an index only if the query has a condition on the index's first field. A query across all buildings therefore
 * gets an always-true condition on the sort field, which comes first in its index.
 */
export const whereOf = (
  scope: Scope,
  filter: readonly Filter<TicketDoc>[],
  order: SortOrder,
): Filter<TicketDoc> => {
  const lowerBound =
    scope.by === "all"
      ? [{ [SORT_FIELDS[order]]: { $gte: MIN_SORT_VALUES[order] } } as Filter<TicketDoc>]
      : [];
  return { $and: [scope.filter, ...lowerBound, ...filter] };
};

export interface DeskPageParams extends PageRequest {
  scopes: readonly Scope[];
  filter: readonly Filter<TicketDoc>[];
  words: ReturnType<typeof parseSearchWords>;
  sort: Sort;
}

export async function pageOfTickets(
  db: Db,
  query: DeskPageParams,
): Promise<Page<TicketDoc>> {
  const sortSpec = parseSort(query.sort);
  const limit = query.limit ?? DEFAULT_LIMIT;
  const position =
    query.cursor === undefined ? undefined : parseCursor(query.cursor, sortSpec.order);
  const positionFilters = buildFiltersAfter(sortSpec, position);
  const rowsByScope = await Promise.all(
    query.scopes.map((scope) => readScope(db, query, scope, positionFilters, limit + 1)),
  );
  const rows =
    rowsByScope.length === 1
      ? (rowsByScope[0] ?? [])
      : rowsByScope.flat().sort(createComparator(sortSpec));
  const items = rows.slice(0, limit);
  const last = items.at(-1);
  return {
    items,
    nextCursor: rows.length > limit && last ? cursorOf(last, sortSpec.order) : null,
  };
}

async function readScope(
  db: Db,
  { filter, words, sort }: DeskPageParams,
  scope: Scope,
  positionFilters: readonly Filter<TicketDoc>[],
  limit: number,
): Promise<TicketDoc[]> {
  const { order, sign } = parseSort(sort);
  const wordSearch = await planWordSearch(db, scope, words);
  const options = {
    ...hintOf(scope, order, wordSearch.usesWordIndex),
    sort: { [SORT_FIELDS[order]]: sign, _id: sign },
    projection: { desk: 0 },
  };
  const rows: TicketDoc[] = [];
  for (const positionFilter of positionFilters) {
    if (rows.length === limit) break;
    const where = whereOf(
      scope,
      [...filter, ...wordSearch.filter, positionFilter],
      order,
    );
    rows.push(
      ...(await tickets(db)
        .find(where, { ...options, limit: limit - rows.length, batchSize: CHUNK_SIZE })
        .toArray()),
    );
  }
  return rows;
}

const createComparator =
  ({ order, sign }: SortSpec) =>
  (a: TicketDoc, b: TicketDoc): number =>
    isBefore(getSortPosition(a, order), getSortPosition(b, order)) ? -sign : sign;

/** The maximum number of tickets in a CSV export. */
export const MAX_ROWS = 10_000;
