/** Converts stored posts, comments and messages to API responses. */

import type { Static } from "typebox";
import { viewResource } from "#shared/fields";
import { guessLanguage } from "#shared/text/guess-language";
import { viewOf } from "#shared/view";
import type { CommentDoc, ContentDoc, MessageDoc, PostDoc } from "./model.ts";
import { computeUndoDeadline } from "./notices/notices.ts";
import { type PeopleById, viewAuthor } from "./people/people.ts";
import { type PostSchema, RevisionSchema } from "./schemas.ts";

export type PostView = Static<typeof PostSchema>;

const LANGUAGE_SAMPLE_LENGTH = 500;

const viewText = (doc: ContentDoc, people: PeopleById, locale?: string) => ({
  ...viewResource(doc),
  buildingId: doc.buildingId,
  ...viewAuthor(doc, people, locale),
  body: doc.body,
  files: doc.files ?? [],
  mentions: doc.mentions,
  revision: doc.revision,
  editedAt: doc.editedAt?.toISOString() ?? null,
  status: doc.status,
});

/** Builds the response for a removed or hidden text. It shows that the text exists, but not its content or author. */
const viewPlaceholder = (doc: ContentDoc) => ({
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
  people: PeopleById,
  isReadable = doc.status !== "removed",
  locale?: string,
): PostView {
  const { kind, audience, public: isPublic, title, summary } = doc;
  const postFields = {
    kind,
    audience,
    public: isPublic,
    ...viewTimes(doc),
    readCount: null,
  };
  if (!isReadable)
    return { ...viewPlaceholder(doc), ...postFields, title: null, summary: null };
  const language = guessLanguage(
    `${title}\n${doc.body}`.slice(0, LANGUAGE_SAMPLE_LENGTH),
  );
  return {
    ...viewText(doc, people, locale),
    ...postFields,
    title,
    summary,
    ...(language && { language }),
  };
}

const toIsoOrNull = (time: Date | null | undefined): string | null =>
  time?.toISOString() ?? null;

const viewTimes = (doc: PostDoc) => ({
  publishAt: toIsoOrNull(doc.publishAt),
  publishedAt: doc.publishedAt.toISOString(),
  expiresAt: toIsoOrNull(doc.expiresAt),
  expired: doc.expired ?? false,
  pinned: doc.pinnedUntil !== undefined,
  pinnedUntil: toIsoOrNull(doc.pinnedUntil),
  undoUntil: toIsoOrNull(computeUndoDeadline(doc)),
});

/**
 * Removes a post's AI summary for readers who may not read the comments, such as unverified residents. The summary
 * would reveal what the comments say.
 */
export const withoutSummary = (view: PostView): PostView => ({ ...view, summary: null });

/**
 * Converts a stored comment to a response.
 * @param isReadable false to return a placeholder without the text and the author
 */
export const viewComment = (
  doc: CommentDoc,
  people: PeopleById,
  isReadable: boolean,
  locale?: string,
) => ({
  ...(isReadable ? viewText(doc, people, locale) : viewPlaceholder(doc)),
  postId: doc.postId,
});

export function viewMessage(
  doc: MessageDoc,
  people: PeopleById,
  isReadable: boolean,
  locale?: string,
) {
  const { authorId, authorName, ...rest } = isReadable
    ? viewText(doc, people, locale)
    : viewPlaceholder(doc);
  return {
    ...rest,
    conversationId: doc.conversationId,
    senderId: authorId,
    senderName: authorName,
  };
}

export const viewRevision = viewOf(RevisionSchema);
