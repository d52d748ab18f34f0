/** Schedule, position and readers of a post. */

import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { can } from "#shared/access/rights";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { type Refusal, refusalOf } from "#shared/domain/refusal";
import { MembersOnlyError } from "../../errors.ts";
import { type PostDoc, remove } from "../../model.ts";
import { closeCase, saveStep } from "../../moderation/steps.ts";
import {
  directoryOf,
  loadContent,
  type ReadDoc,
  reads,
  viewerOf,
} from "../../repository.ts";
import { findPost } from "../../texts/access.ts";
import { canSee, type Viewer } from "../../texts/audience.ts";
import { viewPost } from "../../views.ts";
import { checkUndo, pin, unpin } from "../notices.ts";
import { savePost, setPostTimer } from "../post-timers.ts";

interface Undo {
  before: PostDoc;
  after: PostDoc;
}

/** @throws NotFoundError, VersionMismatchError, NotAuthorError, UndoTooLateError, ContentRemovedError */
async function decideUndo(
  tx: Tx<"community">,
  id: string,
  viewer: Viewer,
  ifMatch?: number,
): Promise<Undo> {
  const before = await loadContent(tx, "post", id);
  if (!before || !canSee(viewer, before)) throw new NotFoundError("The post");
  checkVersion(before, ifMatch);
  checkUndo(before, viewer.actor, tx.now);
  return { before, after: remove(before, "post", viewer.actor, tx.now) };
}

async function saveUndo(
  tx: Tx<"community">,
  { before, after }: Undo,
  actorId: string,
): Promise<void> {
  await saveStep(tx, "post", before, after, actorId);
  await setPostTimer(tx, after);
  await closeCase(
    tx,
    { contentType: "post", contentId: after._id },
    { actorId, note: "Taken back." },
    "lapsed",
  );
}

export const undoPost = implement(
  "community.undoPost",
  async ({ params: { id }, actor, call, ifMatch, store }) => {
    const viewer = await viewerOf(store.db, actor, call);
    return store.inTransaction(async (tx) => {
      const undo = await decideUndo(tx, id, viewer, ifMatch);
      await saveUndo(tx, undo, actor.userId);
      return viewPost(undo.after, new Map());
    });
  },
);

export const undoPosts = implement(
  "community.undoPosts",
  async ({ params: { ids }, actor, call, store }) => {
    const viewer = await viewerOf(store.db, actor, call);
    return store.inTransaction(async (tx) => {
      const refused: Refusal[] = [];
      const withdrawn: string[] = [];
      for (const id of ids) {
        const undo = await decideUndo(tx, id, viewer).catch((error: unknown) =>
          refusalOf(id, error),
        );
        if ("code" in undo) refused.push(undo);
        else {
          await saveUndo(tx, undo, actor.userId);
          withdrawn.push(id);
        }
      }
      return { withdrawn, refused };
    });
  },
);

export const pinPost = implement(
  "community.pinPost",
  async ({ params, actor, ifMatch, store }) => {
    const { id, until = null } = params;
    const people = await directoryOf(store.db, [actor.userId]);
    return store.inTransaction(async (tx) => {
      const before = await loadContent(tx, "post", id);
      if (before?.status !== "visible" || !isManagerOf(actor, before.buildingId))
        throw new NotFoundError("The post");
      checkVersion(before, ifMatch);
      const after = pin(before, until === null ? null : new Date(until), tx.now);
      await savePost(tx, after);
      await setPostTimer(tx, after);
      return viewPost(after, people);
    });
  },
);

export const unpinPost = implement(
  "community.unpinPost",
  ({ params: { id }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const before = await loadContent(tx, "post", id);
      if (!before || !isManagerOf(actor, before.buildingId))
        throw new NotFoundError("The post");
      checkVersion(before, ifMatch);
      if (before.pinnedUntil === undefined) return {};
      const after = unpin(before, tx.now);
      await savePost(tx, after);
      await setPostTimer(tx, after);
      return {};
    }),
);

export const readPost = implement(
  "community.readPost",
  async ({ params: { id }, actor, call, store }) => {
    const { buildingId } = await findPost(
      store.db,
      id,
      await viewerOf(store.db, actor, call),
    );
    if (!can(actor, "visit", buildingId)) throw new MembersOnlyError("mark this as read");
    const { userId } = actor;
    return store.inTransaction(async (tx) => {
      const first: ReadDoc = { _id: `${id}/${userId}`, postId: id, userId, at: tx.now };
      const { _id, ...fields } = first;
      // Only the first time is stored.
      const { at } =
        (await reads(tx).findOneAndUpdate(
          { _id },
          { $setOnInsert: fields },
          { upsert: true },
        )) ?? first;
      return { readAt: at.toISOString() };
    });
  },
);
