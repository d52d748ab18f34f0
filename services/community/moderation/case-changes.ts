/**
 * Functions that open, update and close moderation cases, and change the status of the content. Each function runs in
 * the transaction of the action or event handler that calls it.
 */

import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { overwrite } from "#shared/mongo/save";
import { publishCase, publishStatus } from "../events.ts";
import { deleteStoredFile } from "../files/files.ts";
import {
  type CommentDoc,
  type ContentDoc,
  type ContentStatus,
  type ContentType,
  withStatus,
} from "../model.ts";
import { cases, files, flags, posts, saveContent } from "../repository.ts";
import {
  AUTO_HIDE_SCORE,
  buildCaseKey,
  type CaseDoc,
  type ContentRef,
  decide,
  type FlagStatus,
  mayHideAutomatically,
  newCase,
  type ReviewRequest,
  updateCase,
} from "./moderation.ts";

type CommunityTx = Tx<"community">;

export const findOpenCase = (
  tx: CommunityTx,
  subject: ContentRef,
): Promise<CaseDoc | null> => cases(tx).findOne({ open: buildCaseKey(subject) });

async function changeStatus<D extends ContentDoc>(
  tx: CommunityTx,
  contentType: ContentType,
  doc: D,
  newStatus: ContentStatus,
  actorId: string,
): Promise<D> {
  const after = withStatus(doc, newStatus, tx.now);
  await saveStatusChange(tx, contentType, doc, after, actorId);
  return after;
}

/** Saves the new status of a post, comment or message, and publishes the `status_changed` event. */
export async function saveStatusChange(
  tx: CommunityTx,
  contentType: ContentType,
  before: ContentDoc,
  after: ContentDoc,
  actorId: string,
  noteForAuthor?: string,
): Promise<void> {
  await saveContent(tx, contentType, after);
  publishStatus(tx, contentType, before, after, actorId, noteForAuthor);
  if (contentType === "comment" && after.status !== "visible")
    await clearPostSummary(tx, after as CommentDoc);
}

/**
 * Deletes the AI summary of the comment's post if the summary is based on this comment. Call it when a comment is
 * edited, hidden or removed, so that the old text doesn't live on in the summary.
 */
export async function clearPostSummary(
  tx: CommunityTx,
  { postId, _id }: CommentDoc,
): Promise<void> {
  await posts(tx).updateOne(
    { _id: postId, "summary.sources.id": _id },
    { $set: { summary: null }, $inc: { version: 1 } },
  );
}

/**
 * Opens a moderation case for a post, comment or message, or updates its pending case. If `shouldHide` is set or the
 * reports' total weight has reached `AUTO_HIDE_SCORE`, the content is hidden too. Announcements, emergencies and texts
 * that a moderator has approved are not hidden.
 * @returns the content, with its new status if it was hidden
 */
export async function requestReview<D extends ContentDoc>(
  tx: CommunityTx,
  contentType: ContentType,
  doc: D,
  { source, reasons, shouldHide }: ReviewRequest,
): Promise<D> {
  const subject = { contentType, contentId: doc._id };
  const openCase = await findOpenCase(tx, subject);
  if (openCase) await overwrite(tx, cases, updateCase(openCase, doc, reasons, tx.now));
  else {
    const createdCase = newCase(newId(), subject, doc, { source, reasons }, tx.now);
    cases(tx).later.insertOne(createdCase);
    publishCase(tx, createdCase);
  }
  const isSerious = shouldHide || doc.flagScore >= AUTO_HIDE_SCORE;
  return isSerious && mayHideAutomatically(doc)
    ? changeStatus(tx, contentType, doc, "hidden", `system:${source}`)
    : doc;
}

export async function closeFlags(
  tx: CommunityTx,
  { contentId }: ContentRef,
  status: FlagStatus,
): Promise<void> {
  await flags(tx).updateMany(
    { contentId, status: "open" },
    { $set: { status, updatedAt: tx.now }, $inc: { version: 1 }, $unset: { open: "" } },
  );
}

/**
 * Closes the text's pending moderation case with the decision `removed`, and closes the open reports about the text.
 * Call it when the text is removed.
 */
export async function closeCase(
  tx: CommunityTx,
  subject: ContentRef,
  decider: { actorId: string; note: string },
  flagStatus: FlagStatus,
): Promise<void> {
  const openCase = await findOpenCase(tx, subject);
  if (openCase) await saveDecidedCase(tx, decide(openCase, "removed", decider, tx.now));
  await closeFlags(tx, subject, flagStatus);
}

export async function saveDecidedCase(
  tx: CommunityTx,
  { _id, ...fields }: CaseDoc,
): Promise<void> {
  for (const id of fields.keptFileIds ?? []) {
    const file = await files(tx).findOne({ _id: id });
    if (file) await deleteStoredFile(tx, file);
  }
  await cases(tx).updateOne({ _id }, { $set: fields, $unset: { open: "" } });
}

/**
 * Sends an edited text to the moderators again if the text has a pending case or is hidden, for example after a
 * rejection.
 * @returns the content, which may now be hidden
 */
export async function reviewAfterEdit<D extends ContentDoc>(
  tx: CommunityTx,
  contentType: ContentType,
  after: D,
): Promise<D> {
  const openCase = await cases(tx).findOne({ open: `${contentType}/${after._id}` });
  if (!openCase && after.status !== "hidden") return after;
  return requestReview(tx, contentType, after, { source: "revision", reasons: [] });
}
