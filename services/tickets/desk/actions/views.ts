import type { Tx } from "#backbone";
import { checkVersion, NotFoundError, newId } from "#backbone/basics";
import { identity } from "#backbone/contracts";
import { type Actor, isStaffOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { save } from "#shared/mongo/save";
import { ViewNotSharedError } from "../../errors.ts";
import {
  buildVisibleViewsFilter,
  canSeeView,
  presentView,
  type ViewDoc,
  views,
} from "../views.ts";

/**
 * Checks that the actor is on the staff of the view's building, and that a shared view has a building.
 * @throws NotFoundError, ViewNotSharedError
 */
function checkViewBuilding(
  actor: Actor,
  { buildingId, shared }: Pick<ViewDoc, "buildingId" | "shared">,
): void {
  if (buildingId !== null && !isStaffOf(actor, buildingId))
    throw new NotFoundError("The building");
  if (shared && buildingId === null) throw new ViewNotSharedError();
}

export const createView = implement(
  "tickets.createView",
  async ({ params, actor, store, now }) => {
    const {
      name,
      buildingId = null,
      filter = {},
      sort = "-created",
      shared = false,
    } = params;
    checkViewBuilding(actor, { buildingId, shared });
    const versionFields = { version: 1, createdAt: now, updatedAt: now };
    const view: ViewDoc = {
      _id: newId(),
      ownerId: actor.userId,
      name,
      buildingId,
      filter,
      sort,
      shared,
      ...versionFields,
    };
    const result = await presentView(store.db, view, actor, now);
    return store.inTransaction(async (tx) => {
      views(tx).later.insertOne(view);
      return result;
    });
  },
);

export const listViews = implement(
  "tickets.listViews",
  async ({ params, actor, store, now }) => {
    const page = await findPage(
      views(store.db),
      buildVisibleViewsFilter(actor),
      params,
      identity<ViewDoc>,
    );
    const items = await Promise.all(
      page.items.map((view) => presentView(store.db, view, actor, now)),
    );
    return { ...page, items };
  },
);

/**
 * Loads a saved view that the actor may change. That is the actor's own view, or a shared view that the actor can see
 * and whose owner has deleted their account.
 * @throws NotFoundError for any other view
 */
async function loadEditableView(
  tx: Tx<"tickets">,
  id: string,
  actor: Actor,
): Promise<ViewDoc> {
  const view = await views(tx).findOne({ _id: id });
  const mayEdit =
    view &&
    (view.ownerId === actor.userId || (view.ownerId === null && canSeeView(actor, view)));
  if (!mayEdit) throw new NotFoundError("The view");
  return view;
}

export const updateView = implement(
  "tickets.updateView",
  async ({ params, actor, ifMatch, store, now }) => {
    const { id, ...changes } = params;
    const savedView = await store.inTransaction(async (tx) => {
      const view = await loadEditableView(tx, id, actor);
      checkVersion(view, ifMatch);
      checkViewBuilding(actor, { ...view, ...changes });
      return save(tx, views, view, changes);
    });
    return presentView(store.db, savedView, actor, now);
  },
);

export const deleteView = implement(
  "tickets.deleteView",
  async ({ params: { id }, actor, store }) => {
    await store.inTransaction(async (tx) => {
      const { _id } = await loadEditableView(tx, id, actor);
      await views(tx).deleteOne({ _id });
    });
    return {};
  },
);
