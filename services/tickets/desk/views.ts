/** Saved filters, private or shared with the staff of a building. */
import type { Db, Filter } from "mongodb";
import type { Tx } from "#backbone";
import { type Actor, isStaffOf, staffBuildingsOf } from "#shared/actor";
import { type ResourceDoc, viewResource } from "#shared/fields";
import { declareCollection } from "#shared/mongo/collection";
import { questionOf } from "./ask.ts";
import type { DeskFilter, Sort } from "./schemas.ts";
import { countOf } from "./totals.ts";

export interface ViewDoc extends ResourceDoc {
  /** null: the owner has left, but the building's staff still use it. */
  ownerId: string | null;
  name: string;
  /** null: all buildings in which the reader works. */
  buildingId: string | null;
  filter: DeskFilter;
  sort: Sort;
  shared: boolean;
}

export const views = declareCollection<ViewDoc>("views");
export const ensureViewIndexes = (db: Db): Promise<string[]> =>
  views(db).createIndexes([
    { key: { ownerId: 1, _id: -1 } },
    { key: { buildingId: 1, shared: 1, _id: -1 } },
  ]);

/** The caller's own views, and shared ones in their buildings. */
export const seenBy = (actor: Actor): Filter<ViewDoc> => ({
  $or: [
    { ownerId: actor.userId },
    { buildingId: { $in: staffBuildingsOf(actor) }, shared: true },
  ],
});
export const maySee = (actor: Actor, view: ViewDoc): boolean =>
  view.ownerId === actor.userId ||
  (view.shared && view.buildingId !== null && isStaffOf(actor, view.buildingId));

/** Includes the number of tickets, which is 0 if the owner no longer works in the building. */
export async function showView(db: Db, view: ViewDoc, actor: Actor, now: Date) {
  const { buildingId, filter } = view;
  const isTheirs = buildingId === null || isStaffOf(actor, buildingId);
  const total = isTheirs
    ? await countOf(
        db,
        questionOf(actor, { ...filter, ...(buildingId !== null && { buildingId }) }, now),
      )
    : 0;
  const { name, sort, shared, ownerId } = view;
  return {
    ...viewResource(view),
    name,
    buildingId,
    filter,
    sort,
    shared,
    ownerId,
    total,
  };
}

/** Shared views remain without an owner. */
export async function leaveViews(
  tx: Pick<Tx, "collection">,
  userId: string,
): Promise<void> {
  const collection = views(tx);
  await collection.deleteMany({ ownerId: userId, shared: false });
  await collection.updateMany({ ownerId: userId }, { $set: { ownerId: null } });
}
