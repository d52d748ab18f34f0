/** Reports posts, comments and messages in the same way. */
import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { NotFoundError, newId } from "#backbone/basics";
import { type Actor, isStaffOf } from "#shared/actor";
import { type ActionContext, implement } from "#shared/domain/implement";
import {
  AlreadyFlaggedError,
  ContentRemovedError,
  OwnContentError,
} from "../../errors.ts";
import { publishFlag } from "../../events.ts";
import type { ContentType } from "../../model.ts";
import { flags, loadContent, saveContent } from "../../repository.ts";
import { findContent } from "../../texts/access.ts";
import {
  type FlagDoc,
  flagKey,
  type Reporter,
  viewFlag,
  weightOf,
} from "../moderation.ts";
import { suspect } from "../steps.ts";

type Context = Pick<
  ActionContext<"community.flagPost">,
  "params" | "actor" | "store" | "now" | "call"
>;

async function flagContent(
  { params, actor, store, now, call }: Context,
  contentType: ContentType,
) {
  const { id: contentId, reason, note } = params;
  const { userId: reporterId } = actor;
  const subject = { contentType, contentId };
  const { buildingId } = await findContent(store.db, contentType, contentId, actor, call);
  const weight = weightOf(reason, await reporterOf(store.db, actor, buildingId));
  const about = { buildingId, reporterId, reason, note: note ?? null, weight };
  const stamp = { version: 1, createdAt: now, updatedAt: now };
  const flag: FlagDoc = {
    _id: newId(),
    ...subject,
    ...about,
    status: "open",
    open: flagKey(reporterId, subject),
    ...stamp,
  };
  const work = async (tx: Tx<"community">) => {
    const found = await loadContent(tx, contentType, contentId);
    if (!found) throw new NotFoundError(`The ${contentType}`);
    if (found.status === "removed") throw new ContentRemovedError();
    if (found.authorId === reporterId) throw new OwnContentError();
    if (await flags(tx).findOne({ open: flag.open as string }))
      throw new AlreadyFlaggedError();
    const flagged = { ...found, flagScore: found.flagScore + weight };
    await saveContent(tx, contentType, flagged);
    await flags(tx).insertOne(flag);
    publishFlag(tx, flag, reporterId, flagged.flagScore);
    await suspect(tx, contentType, flagged, { source: "flags", reasons: [reason] });
    return viewFlag(flag);
  };
  // All reports of the same content update its score, so they share a group.
  return store.inTransaction(work, { group: contentId });
}

async function reporterOf(db: Db, actor: Actor, buildingId: string): Promise<Reporter> {
  const earlier = (status: FlagDoc["status"]) =>
    flags(db).countDocuments({ reporterId: actor.userId, status });
  const [upheld, dismissed] = await Promise.all([
    earlier("upheld"),
    earlier("dismissed"),
  ]);
  return { isStaff: isStaffOf(actor, buildingId), upheld, dismissed };
}

export const flagPost = implement("community.flagPost", (context) =>
  flagContent(context, "post"),
);
export const flagComment = implement("community.flagComment", (context) =>
  flagContent(context, "comment"),
);
export const flagMessage = implement("community.flagMessage", (context) =>
  flagContent(context, "message"),
);
