/** One index per sort order, for a single building and for all. Each contains every field that can be filtered. */
import type { Db, IndexDescription } from "mongodb";
import type { Logger } from "#backbone";
import { typedKeys } from "#backbone/basics";
import { upgradeDocuments } from "#backbone/support";
import type { TicketDoc } from "../model.ts";
import { tickets } from "../repository.ts";
import { deskOf } from "./desk.ts";

/** Sort orders with their fields. Ids sort by time of creation. */
export const ORDERS = {
  created: "_id",
  due: "desk.dueAt",
  updated: "updatedAt",
  priority: "desk.rank",
} as const;
export type Order = keyof typeof ORDERS;

const FILTERED = [
  "status",
  "desk.rank",
  "category",
  "unitId",
  "desk.assignee",
  "desk.team",
  "desk.dueAt",
  "desk.runs",
  "desk.breached",
  "desk.merged",
  "createdAt",
];

/** The id makes the order unambiguous. */
const keyOf = (order: Order, isOfBuilding: boolean): Record<string, 1> =>
  Object.fromEntries(
    [...(isOfBuilding ? ["buildingId"] : []), ORDERS[order], "_id", ...FILTERED].map(
      (one) => [one, 1],
    ),
  );

export const deskIndex = (order: Order, isOfBuilding: boolean): string =>
  `desk_${order}${isOfBuilding ? "_in_building" : ""}`;
/** Over the years, nearly all tickets are closed or cancelled. The others have smaller indexes of their own. */
export const UNFINISHED: readonly TicketDoc["status"][] = [
  "open",
  "in_progress",
  "deferred",
  "resolved",
];
export const unfinishedIndex = (order: Order): string => `desk_${order}_unfinished`;
/** Few tickets await a reply, so one small index per order serves all buildings. */
export const awaitingIndex = (order: Order): string => `desk_${order}_awaiting`;
export const WORDS_INDEX = "desk_words";
/** A person has few tickets, so these are sorted after reading. */
export const REPORTER_INDEX = "reporterId_1__id_-1";
export const CONTRACTOR_INDEX = "contractor";

export const deskIndexes: IndexDescription[] = [
  ...typedKeys(ORDERS).flatMap((order) =>
    [true, false].map((isOfBuilding) => ({
      key: keyOf(order, isOfBuilding),
      name: deskIndex(order, isOfBuilding),
    })),
  ),
  ...typedKeys(ORDERS).map((order) => ({
    key: keyOf(order, true),
    name: unfinishedIndex(order),
    partialFilterExpression: { status: { $in: UNFINISHED } },
  })),
  ...typedKeys(ORDERS).map((order) => ({
    key: { awaitsReply: 1, ...keyOf(order, false), buildingId: 1 },
    name: awaitingIndex(order),
    partialFilterExpression: { awaitsReply: true },
  })),
  { key: { "desk.words": 1, buildingId: 1 }, name: WORDS_INDEX },
  { key: { reporterId: 1, _id: -1 }, name: REPORTER_INDEX },
  { key: { "work.contractorId": 1, _id: -1 }, name: CONTRACTOR_INDEX },
];

/** Adds the fields to tickets of earlier versions. A ticket that changes in the meantime gets them with that change. */
export function upgradeDesk(db: Db, logger: Pick<Logger, "info">): Promise<void> {
  const hint = deskIndex("priority", false);
  return upgradeDocuments(
    tickets(db).find({ "desk.rank": { $exists: false } }, { hint }),
    (old) =>
      tickets(db).bulkWrite(
        old.map((ticket) => ({
          updateOne: {
            filter: { _id: ticket._id, desk: { $exists: false } },
            update: { $set: { desk: deskOf(ticket) } },
          },
        })),
        { ordered: false },
      ),
    logger,
  );
}
