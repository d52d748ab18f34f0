/** Saves an edited post or comment, and stores the previous text as a revision. */

import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import type {
  CommentDoc,
  ContentDoc,
  ContentType,
  PostDoc,
  RevisionDoc,
} from "../model.ts";
import { clearPostSummary } from "../moderation/case-changes.ts";
import { revisions, saveContent } from "../repository.ts";

export async function saveEdit(
  tx: Tx<"community">,
  contentType: ContentType,
  before: ContentDoc,
  after: ContentDoc,
): Promise<void> {
  const { _id: contentId, authorId, revision, body } = before;
  const { title = null } = before as Partial<PostDoc>;
  const oldRevision: RevisionDoc = {
    _id: newId(),
    contentType,
    contentId,
    authorId,
    revision,
    title,
    body,
    replacedAt: tx.now,
  };
  revisions(tx).later.insertOne(oldRevision);
  await saveContent(tx, contentType, after);
  if (contentType === "comment") await clearPostSummary(tx, after as CommentDoc);
}
