/** Reads a page of tickets in any order from the index, starting after the previous page. */

import type { Db, Filter } from "mongodb";
import { CHUNK_SIZE, InvalidInputError, UUID } from "#backbone/basics";
import { DEFAULT_LIMIT, type Page, type PageRequest } from "#backbone/contracts";
import type { TicketDoc } from "../model.ts";
import { tickets } from "../repository.ts";
import { PRIORITIES } from "./desk.ts";
import {
  awaitingIndex,
  CONTRACTOR_INDEX,
  deskIndex,
  ORDERS,
  type Order,
  REPORTER_INDEX,
  unfinishedIndex,
  WORDS_INDEX,
} from "./indexes.ts";
import type { Sort } from "./schemas.ts";
import type { Scope } from "./scope.ts";
import { type saying, wayTo } from "./words.ts";

export interface Direction {
  order: Order;
  /** 1: ascending. */
  way: 1 | -1;
}
const directionOf = (sort: Sort): Direction =>
  sort.startsWith("-")
    ? { order: sort.slice(1) as Order, way: -1 }
    : { order: sort as Order, way: 1 };

/** Position of a ticket in the order. */
interface Place {
  value: number;
  id: string;
}
const placeOf = (
  { _id: id, sla, updatedAt, priority }: TicketDoc,
  order: Order,
): Place => {
  const values = {
    created: 0,
    due: sla.solution.dueAt.getTime(),
    updated: updatedAt.getTime(),
    priority: PRIORITIES.indexOf(priority),
  };
  return { value: values[order], id };
};
const isBefore = (a: Place, b: Place): boolean =>
  a.value < b.value || (a.value === b.value && a.id < b.id);

const CURSOR = new RegExp(`^(created|due|updated|priority) (\\d{1,15}) (${UUID})$`);

/** `order value id`. Including the order prevents using a cursor with another one. */
export const cursorOf = (ticket: TicketDoc, order: Order): string => {
  const { value, id } = placeOf(ticket, order);
  return Buffer.from(`${order} ${value} ${id}`).toString("base64url");
};

/** @throws InvalidInputError unless `cursorOf` has created it for this order */
function readCursor(cursor: string, order: Order): Place {
  const text = Buffer.from(cursor, "base64url").toString();
  const [, of, value, id] = CURSOR.exec(text) ?? [];
  const isOurs = of === order && Buffer.from(text).toString("base64url") === cursor;
  if (isOurs && value !== undefined && id !== undefined)
    return { value: Number(value), id };
  throw new InvalidInputError(
    "The cursor does not belong to this list. Use nextCursor of the previous page with the same sort.",
    {
      errors: [{ path: "/cursor", message: "is not a cursor of this list" }],
    },
  );
}

/**
 * Reads the tickets after a position in two parts that each start there in the index: the same value, then all others.
 */
function parts({ order, way }: Direction, place: Place | undefined): Filter<TicketDoc>[] {
  if (!place) return [{}];
  const after = way === 1 ? "$gt" : "$lt";
  const behind = { _id: { [after]: place.id } };
  if (order === "created") return [behind] as Filter<TicketDoc>[];
  const at = order === "priority" ? place.value : new Date(place.value);
  return [
    { [ORDERS[order]]: at, ...behind },
    { [ORDERS[order]]: { [after]: at } },
  ] as Filter<TicketDoc>[];
}

/** Names the index, so that MongoDB need not compare plans, and never chooses one that reads complete tickets. */
export function hintOf(scope: Scope, order: Order, byWords: boolean): { hint: string } {
  if (scope.by === "reporter") return { hint: REPORTER_INDEX };
  if (scope.by === "contractor") return { hint: CONTRACTOR_INDEX };
  if (byWords) return { hint: WORDS_INDEX };
  if (scope.isAwaiting) return { hint: awaitingIndex(order) };
  if (scope.isUnfinished) return { hint: unfinishedIndex(order) };
  return { hint: deskIndex(order, scope.by === "building") };
}

const LOWEST = {
  created: "",
  due: new Date(0),
  updated: new Date(0),
  priority: 0,
} as const;
/**
 * MongoDB uses an index for the filters only if its first field is part of the query. For all tickets, this adds a
 * condition that is always true.
 */
export const whereOf = (
  scope: Scope,
  filter: readonly Filter<TicketDoc>[],
  order: Order,
): Filter<TicketDoc> => {
  const begin =
    scope.by === "all"
      ? [{ [ORDERS[order]]: { $gte: LOWEST[order] } } as Filter<TicketDoc>]
      : [];
  return { $and: [scope.filter, ...begin, ...filter] };
};

export interface DeskPageParams extends PageRequest {
  scopes: readonly Scope[];
  filter: readonly Filter<TicketDoc>[];
  words: ReturnType<typeof saying>;
  sort: Sort;
}

export async function pageOfTickets(
  db: Db,
  asked: DeskPageParams,
): Promise<Page<TicketDoc>> {
  const direction = directionOf(asked.sort);
  const limit = asked.limit ?? DEFAULT_LIMIT;
  const place =
    asked.cursor === undefined ? undefined : readCursor(asked.cursor, direction.order);
  const following = parts(direction, place);
  const found = await Promise.all(
    asked.scopes.map((scope) => read(db, asked, scope, following, limit + 1)),
  );
  const rows =
    found.length === 1 ? (found[0] ?? []) : found.flat().sort(inOrder(direction));
  const items = rows.slice(0, limit);
  const last = items.at(-1);
  return {
    items,
    nextCursor: rows.length > limit && last ? cursorOf(last, direction.order) : null,
  };
}

async function read(
  db: Db,
  { filter, words, sort }: DeskPageParams,
  scope: Scope,
  following: readonly Filter<TicketDoc>[],
  most: number,
): Promise<TicketDoc[]> {
  const { order, way } = directionOf(sort);
  const said = await wayTo(db, scope, words);
  const options = {
    ...hintOf(scope, order, said.byWords),
    sort: { [ORDERS[order]]: way, _id: way },
    projection: { desk: 0 },
  };
  const rows: TicketDoc[] = [];
  for (const part of following) {
    if (rows.length === most) break;
    const where = whereOf(scope, [...filter, ...said.filter, part], order);
    rows.push(
      ...(await tickets(db)
        .find(where, { ...options, limit: most - rows.length, batchSize: CHUNK_SIZE })
        .toArray()),
    );
  }
  return rows;
}

const inOrder =
  ({ order, way }: Direction) =>
  (a: TicketDoc, b: TicketDoc): number =>
    isBefore(placeOf(a, order), placeOf(b, order)) ? -way : way;

/** Tickets in an export. */
export const MAX_ROWS = 10_000;
