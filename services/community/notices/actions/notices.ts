/** Actions that withdraw, pin and unpin a post, and that mark a post as read. */

import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { can } from "#shared/access/rights";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { type Refusal, toRefusal } from "#shared/domain/refusal";
import { MembersOnlyError } from "../../errors.ts";
import { markRemoved, type PostDoc } from "../../model.ts";
import { closeCase, saveStatusChange } from "../../moderation/case-changes.ts";
import {
  loadContent,
  loadPeopleById,
  loadViewer,
  type ReadReceiptDoc,
  readReceipts,
} from "../../repository.ts";
import { findPost } from "../../texts/access.ts";
import { canSee, type Viewer } from "../../texts/audience.ts";
import { viewPost } from "../../views.ts";
import { checkUndo, pin, unpin } from "../notices.ts";
import { savePost, setPostTimer } from "../post-timers.ts";

interface Withdrawal {
  before: PostDoc;
  after: PostDoc;
}

/**
 * Loads a post, checks that the caller may still withdraw it, and returns the post before and after the withdrawal.
 * Writes nothing.
 * @throws NotFoundError, VersionMismatchError, NotAuthorError, UndoTooLateError, ContentRemovedError
 */
async function prepareWithdrawal(
  tx: Tx<"community">,
  id: string,
  viewer: Viewer,
  ifMatch?: number,
): Promise<Withdrawal> {
  const before = await loadContent(tx, "post", id);
  if (!before || !canSee(viewer, before)) throw new NotFoundError("The post");
  checkVersion(before, ifMatch);
  checkUndo(before, viewer.actor, tx.now);
  return { before, after: markRemoved(before, "post", viewer.actor, tx.now) };
}

async function saveWithdrawal(
  tx: Tx<"community">,
  { before, after }: Withdrawal,
  actorId: string,
): Promise<void> {
  await saveStatusChange(tx, "post", before, after, actorId);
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
    const viewer = await loadViewer(store.db, actor, call);
    return store.inTransaction(async (tx) => {
      const withdrawal = await prepareWithdrawal(tx, id, viewer, ifMatch);
      await saveWithdrawal(tx, withdrawal, actor.userId);
      return viewPost(withdrawal.after, new Map());
    });
  },
);

export const undoPosts = implement(
  "community.undoPosts",
  async ({ params: { ids }, actor, call, store }) => {
    const viewer = await loadViewer(store.db, actor, call);
    return store.inTransaction(async (tx) => {
      const refusals: Refusal[] = [];
      const withdrawnIds: string[] = [];
      for (const id of ids) {
        const withdrawal = await prepareWithdrawal(tx, id, viewer).catch(
          (error: unknown) => toRefusal(id, error),
        );
        if ("code" in withdrawal) refusals.push(withdrawal);
        else {
          await saveWithdrawal(tx, withdrawal, actor.userId);
          withdrawnIds.push(id);
        }
      }
      return { withdrawn: withdrawnIds, refused: refusals };
    });
  },
);

export const pinPost = implement(
  "community.pinPost",
  async ({ params, actor, ifMatch, store }) => {
    const { id, until = null } = params;
    const people = await loadPeopleById(store.db, [actor.userId]);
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
      await loadViewer(store.db, actor, call),
    );
    if (!can(actor, "visit", buildingId)) throw new MembersOnlyError("mark this as read");
    const { userId } = actor;
    return store.inTransaction(async (tx) => {
      const newReceipt: ReadReceiptDoc = {
        _id: `${id}/${userId}`,
        postId: id,
        userId,
        at: tx.now,
      };
      const { _id, ...fields } = newReceipt;
      // `$setOnInsert` keeps the time of the first reading if the user marks the post as read again.
      const { at } =
        (await readReceipts(tx).findOneAndUpdate(
          { _id },
          { $setOnInsert: fields },
          { upsert: true },
        )) ?? newReceipt;
      return { readAt: at.toISOString() };
    });
  },
);
