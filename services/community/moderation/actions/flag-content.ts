/** The actions with which a member reports (flags) a post, comment or message. All three share one implementation. */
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
import { requestReview } from "../case-changes.ts";
import {
  buildFlagKey,
  computeFlagWeight,
  type FlagDoc,
  type Reporter,
  viewFlag,
} from "../moderation.ts";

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
  const weight = computeFlagWeight(
    reason,
    await loadReporter(store.db, actor, buildingId),
  );
  const reportFields = { buildingId, reporterId, reason, note: note ?? null, weight };
  const initialFields = { version: 1, createdAt: now, updatedAt: now };
  const flag: FlagDoc = {
    _id: newId(),
    ...subject,
    ...reportFields,
    status: "open",
    open: buildFlagKey(reporterId, subject),
    ...initialFields,
  };
  const storeFlag = async (tx: Tx<"community">) => {
    const content = await loadContent(tx, contentType, contentId);
    if (!content) throw new NotFoundError(`The ${contentType}`);
    if (content.status === "removed") throw new ContentRemovedError();
    if (content.authorId === reporterId) throw new OwnContentError();
    if (await flags(tx).findOne({ open: flag.open as string }))
      throw new AlreadyFlaggedError();
    const flaggedContent = { ...content, flagScore: content.flagScore + weight };
    await saveContent(tx, contentType, flaggedContent);
    flags(tx).later.insertOne(flag);
    publishFlag(tx, flag, reporterId, flaggedContent.flagScore);
    await requestReview(tx, contentType, flaggedContent, {
      source: "flags",
      reasons: [reason],
    });
    return viewFlag(flag);
  };
  // Every report updates the content's `flagScore`, so concurrent reports about one text would cause write conflicts.
  // The option `group` makes this node run the transactions for the same text one after the other.
  return store.inTransaction(storeFlag, { group: contentId });
}

async function loadReporter(db: Db, actor: Actor, buildingId: string): Promise<Reporter> {
  const countReports = (status: FlagDoc["status"]) =>
    flags(db).countDocuments({ reporterId: actor.userId, status });
  const [upheld, dismissed] = await Promise.all([
    countReports("upheld"),
    countReports("dismissed"),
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
