/** Converts stored documents to results. */
import type { Static } from "typebox";
import { viewResource } from "#shared/fields";
import { viewOf } from "#shared/view";
import type { CommentDoc, ContentDoc, MessageDoc, PostDoc } from "./model.ts";
import { undoUntil } from "./notices/notices.ts";
import { type Directory, viewAuthor } from "./people/people.ts";
import { type PostSchema, RevisionSchema } from "./schemas.ts";

export type PostView = Static<typeof PostSchema>;

const viewText = (doc: ContentDoc, people: Directory) => ({
  ...viewResource(doc),
  buildingId: doc.buildingId,
  ...viewAuthor(doc, people),
  body: doc.body,
  files: doc.files ?? [],
  mentions: doc.mentions,
  revision: doc.revision,
  editedAt: doc.editedAt?.toISOString() ?? null,
  status: doc.status,
});

/** A placeholder shows that a text existed, without its content. */
const placeholder = (doc: ContentDoc) => ({
  ...viewResource(doc),
  buildingId: doc.buildingId,
  authorId: null,
  authorName: "",
  body: null,
  files: [],
  mentions: [],
  revision: doc.revision,
  editedAt: null,
  status: doc.status,
});

export function viewPost(
  doc: PostDoc,
  people: Directory,
  readable = doc.status !== "removed",
): PostView {
  const { kind, audience, public: open, title, summary } = doc;
  const head = { kind, audience, public: open, ...viewTimes(doc), readCount: null };
  if (!readable) return { ...placeholder(doc), ...head, title: null, summary: null };
  return { ...viewText(doc, people), ...head, title, summary };
}

const iso = (time: Date | null | undefined): string | null => time?.toISOString() ?? null;

const viewTimes = (doc: PostDoc) => ({
  publishAt: iso(doc.publishAt),
  publishedAt: doc.publishedAt.toISOString(),
  expiresAt: iso(doc.expiresAt),
  expired: doc.expired ?? false,
  pinned: doc.pinnedUntil !== undefined,
  pinnedUntil: iso(doc.pinnedUntil),
  undoUntil: iso(undoUntil(doc)),
});

/** For people whose claim is not verified yet: the notice without the members' comments. */
export const asNotice = (view: PostView): PostView => ({ ...view, summary: null });

/** @param readable false: show a placeholder */
export const viewComment = (doc: CommentDoc, people: Directory, readable: boolean) => ({
  ...(readable ? viewText(doc, people) : placeholder(doc)),
  postId: doc.postId,
});

export function viewMessage(doc: MessageDoc, people: Directory, readable: boolean) {
  const { authorId, authorName, ...rest } = readable
    ? viewText(doc, people)
    : placeholder(doc);
  return {
    ...rest,
    conversationId: doc.conversationId,
    senderId: authorId,
    senderName: authorName,
  };
}

export const viewRevision = viewOf(RevisionSchema);
