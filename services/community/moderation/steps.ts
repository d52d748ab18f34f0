/** Moderation steps. Each runs in the transaction of its cause. */

import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { overwrite } from "#shared/mongo/save";
import { publishCase, publishStatus } from "../events.ts";
import { deleteFile } from "../files/files.ts";
import {
  type CommentDoc,
  type ContentDoc,
  type ContentStatus,
  type ContentType,
  step,
} from "../model.ts";
import { cases, files, flags, posts, saveContent } from "../repository.ts";
import {
  type CaseDoc,
  caseKey,
  decide,
  type FlagStatus,
  HIDE_AT,
  mayHide,
  moreOf,
  newCase,
  type Subject,
  type Suspicion,
} from "./moderation.ts";

type CommunityTx = Tx<"community">;

export const findOpenCase = (
  tx: CommunityTx,
  subject: Subject,
): Promise<CaseDoc | null> => cases(tx).findOne({ open: caseKey(subject) });

async function changeStatus<D extends ContentDoc>(
  tx: CommunityTx,
  contentType: ContentType,
  doc: D,
  to: ContentStatus,
  actorId: string,
): Promise<D> {
  const after = step(doc, to, tx.now);
  await saveStep(tx, contentType, doc, after, actorId);
  return after;
}

/** Saves a change of status and publishes it. */
export async function saveStep(
  tx: CommunityTx,
  contentType: ContentType,
  before: ContentDoc,
  after: ContentDoc,
  actorId: string,
): Promise<void> {
  await saveContent(tx, contentType, after);
  publishStatus(tx, contentType, before, after, actorId);
  if (contentType === "comment" && after.status !== "visible")
    await dropSummaryWith(tx, after as CommentDoc);
}

/** A summary must not contain removed or changed texts. */
export async function dropSummaryWith(
  tx: CommunityTx,
  { postId, _id }: CommentDoc,
): Promise<void> {
  await posts(tx).updateOne(
    { _id: postId, "summary.sources.id": _id },
    { $set: { summary: null }, $inc: { version: 1 } },
  );
}

/**
 * Opens a case or updates the open one, and hides the content if necessary.
 * @returns the updated content
 */
export async function suspect<D extends ContentDoc>(
  tx: CommunityTx,
  contentType: ContentType,
  doc: D,
  { source, reasons, hides }: Suspicion,
): Promise<D> {
  const subject = { contentType, contentId: doc._id };
  const old = await findOpenCase(tx, subject);
  if (old) await overwrite(tx, cases, moreOf(old, doc, reasons, tx.now));
  else {
    const fresh = newCase(newId(), subject, doc, { source, reasons }, tx.now);
    await cases(tx).insertOne(fresh);
    publishCase(tx, fresh);
  }
  const grave = hides || doc.flagScore >= HIDE_AT;
  return grave && mayHide(doc)
    ? changeStatus(tx, contentType, doc, "hidden", `system:${source}`)
    : doc;
}

export async function closeFlags(
  tx: CommunityTx,
  { contentId }: Subject,
  status: FlagStatus,
): Promise<void> {
  await flags(tx).updateMany(
    { contentId, status: "open" },
    { $set: { status, updatedAt: tx.now }, $inc: { version: 1 }, $unset: { open: "" } },
  );
}

/** Removing a text also decides its case. */
export async function closeCase(
  tx: CommunityTx,
  subject: Subject,
  by: { actorId: string; note: string },
  flags: FlagStatus,
): Promise<void> {
  const old = await findOpenCase(tx, subject);
  if (old) await saveDecided(tx, decide(old, "removed", by, tx.now));
  await closeFlags(tx, subject, flags);
}

export async function saveDecided(
  tx: CommunityTx,
  { _id, ...fields }: CaseDoc,
): Promise<void> {
  for (const id of fields.keptFileIds ?? []) {
    const file = await files(tx).findOne({ _id: id });
    if (file) await deleteFile(tx, file);
  }
  await cases(tx).updateOne({ _id }, { $set: fields, $unset: { open: "" } });
}

/**
 * If the author edits a text that is under review or was rejected, the new version is reviewed.
 * @returns the content, which may be hidden
 */
export async function reconsider<D extends ContentDoc>(
  tx: CommunityTx,
  contentType: ContentType,
  after: D,
): Promise<D> {
  const open = await cases(tx).findOne({ open: `${contentType}/${after._id}` });
  if (!open && after.status !== "hidden") return after;
  return suspect(tx, contentType, after, { source: "revision", reasons: [] });
}
