/**
 * Saved views of the ticket list. A view is a named set of filters, which is private or shared with a building's staff.
 */
import type { Db, Filter } from "mongodb";
import type { Tx } from "#backbone";
import { type Actor, isStaffOf, staffBuildingsOf } from "#shared/actor";
import { type ResourceDoc, viewResource } from "#shared/fields";
import { declareCollection } from "#shared/mongo/collection";
import { buildDeskQuery } from "./query.ts";
import type { DeskFilter, Sort } from "./schemas.ts";
import { countTickets } from "./totals.ts";

export interface ViewDoc extends ResourceDoc {
  /** The user who created the view. It is null for a shared view whose owner has deleted their account. */
  ownerId: string | null;
  name: string;
  /** The building whose tickets the view shows, or null for all buildings in which the reading user works. */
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

/**
 * Returns the filter for the views that the actor can see: their own views, and the shared views of the buildings in
 * which they work.
 */
export const buildVisibleViewsFilter = (actor: Actor): Filter<ViewDoc> => ({
  $or: [
    { ownerId: actor.userId },
    { buildingId: { $in: staffBuildingsOf(actor) }, shared: true },
  ],
});
export const canSeeView = (actor: Actor, view: ViewDoc): boolean =>
  view.ownerId === actor.userId ||
  (view.shared && view.buildingId !== null && isStaffOf(actor, view.buildingId));

/**
 * Converts a saved view to its API result, including the number of matching tickets. That number is 0 if the actor is
 * not on the staff of the view's building.
 */
export async function presentView(db: Db, view: ViewDoc, actor: Actor, now: Date) {
  const { buildingId, filter } = view;
  const hasAccess = buildingId === null || isStaffOf(actor, buildingId);
  const total = hasAccess
    ? await countTickets(
        db,
        await buildDeskQuery(
          db,
          actor,
          { ...filter, ...(buildingId !== null && { buildingId }) },
          now,
        ),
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

/** Deletes the private views of a deleted user. The user's shared views are kept without an owner. */
export async function removeUserFromViews(
  tx: Pick<Tx, "collection">,
  userId: string,
): Promise<void> {
  const collection = views(tx);
  await collection.deleteMany({ ownerId: userId, shared: false });
  await collection.updateMany({ ownerId: userId }, { $set: { ownerId: null } });
}
