import type { Tx } from "#backbone";
import { checkVersion, NotFoundError, newId } from "#backbone/basics";
import { identity } from "#backbone/contracts";
import { type Actor, isStaffOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { save } from "#shared/mongo/save";
import { ViewNotSharedError } from "../../errors.ts";
import { maySee, seenBy, showView, type ViewDoc, views } from "../views.ts";

/** @throws NotFoundError, ViewNotSharedError */
function checkPlace(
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
    checkPlace(actor, { buildingId, shared });
    const stamp = { version: 1, createdAt: now, updatedAt: now };
    const view: ViewDoc = {
      _id: newId(),
      ownerId: actor.userId,
      name,
      buildingId,
      filter,
      sort,
      shared,
      ...stamp,
    };
    const shown = await showView(store.db, view, actor, now);
    return store.inTransaction(async (tx) => {
      await views(tx).insertOne(view);
      return shown;
    });
  },
);

export const listViews = implement(
  "tickets.listViews",
  async ({ params, actor, store, now }) => {
    const page = await findPage(
      views(store.db),
      seenBy(actor),
      params,
      identity<ViewDoc>,
    );
    const items = await Promise.all(
      page.items.map((view) => showView(store.db, view, actor, now)),
    );
    return { ...page, items };
  },
);

/**
 * Returns a view that the caller may change. If its owner has left, everybody who sees a shared view may. @throws
 * NotFoundError
 */
async function own(tx: Tx<"tickets">, id: string, actor: Actor): Promise<ViewDoc> {
  const view = await views(tx).findOne({ _id: id });
  const isTheirs =
    view &&
    (view.ownerId === actor.userId || (view.ownerId === null && maySee(actor, view)));
  if (!isTheirs) throw new NotFoundError("The view");
  return view;
}

export const updateView = implement(
  "tickets.updateView",
  async ({ params, actor, ifMatch, store, now }) => {
    const { id, ...changes } = params;
    const saved = await store.inTransaction(async (tx) => {
      const view = await own(tx, id, actor);
      checkVersion(view, ifMatch);
      checkPlace(actor, { ...view, ...changes });
      return save(tx, views, view, changes);
    });
    return showView(store.db, saved, actor, now);
  },
);

export const deleteView = implement(
  "tickets.deleteView",
  async ({ params: { id }, actor, store }) => {
    await store.inTransaction(async (tx) => {
      const { _id } = await own(tx, id, actor);
      await views(tx).deleteOne({ _id });
    });
    return {};
  },
);
