import { isManagerOf } from "#shared/actor";
import { type ActionContext, implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { NotAuthorError } from "../../errors.ts";
import type { ContentType } from "../../model.ts";
import { revisions } from "../../repository.ts";
import { viewRevision } from "../../views.ts";
import { findContent } from "../access.ts";

type Context = Pick<
  ActionContext<"community.listPostRevisions">,
  "params" | "actor" | "store" | "call"
>;

async function listRevisions(
  { params, actor, call, store: { db } }: Context,
  contentType: ContentType,
) {
  const { id, ...request } = params;
  const doc = await findContent(db, contentType, id, actor, call);
  const isOwnText = doc.authorId === actor.userId && doc.status !== "removed";
  if (!isOwnText && !isManagerOf(actor, doc.buildingId))
    throw new NotAuthorError("see earlier texts");
  return findPage(revisions(db), { contentId: id }, request, viewRevision);
}

export const listPostRevisions = implement("community.listPostRevisions", (context) =>
  listRevisions(context, "post"),
);
export const listCommentRevisions = implement(
  "community.listCommentRevisions",
  (context) => listRevisions(context, "comment"),
);
