/**
 * Tracks hidden and removed texts. Pending notifications about them are dropped, and their content is removed from
 * existing ones. This runs immediately, and again after all transactions have ended that may have read the text as
 * visible.
 */

import { type JobKind, type NewJob, type Tx, untilDone } from "#backbone";
import { later } from "#backbone/basics";
import { SECOND_ERASURE_DELAY_MS } from "#backbone/support";
import { type DbOrTx, declareCollection } from "#shared/mongo/collection";
import { putNewer } from "../directory/directory.ts";
import type { NotificationDoc } from "../model.ts";
import { notifications } from "../repository.ts";
import type { Template } from "../templates/templates.ts";

export interface ContentDoc {
  /** Id of the post, comment or message. */
  _id: string;
  type: "post" | "comment" | "message";
  visible: boolean;
  version: number;
}
const contents = declareCollection<ContentDoc>("contents");

const CONCEAL = "conceal";

/** The author is still informed about decisions. */
const DECISIONS: readonly Template[] = [
  "post_status_changed",
  "comment_status_changed",
  "message_status_changed",
];

type About = Pick<NotificationDoc, "template" | "commentId" | "messageId"> & {
  subject?: NotificationDoc["subject"];
};

/** The texts shown by a notification. */
function textsOf({ template, subject, commentId, messageId }: About): string[] {
  if (DECISIONS.includes(template)) return [];
  const post = subject?.type === "post" ? subject.id : undefined;
  return [post, commentId, messageId].filter((id) => id !== undefined);
}

/** Returns the notifications that contain hidden texts. */
export async function hiddenOf<N extends About>(
  reader: DbOrTx,
  notices: readonly N[],
): Promise<Set<N>> {
  const ids = notices.flatMap(textsOf);
  if (ids.length === 0) return new Set();
  const found = await contents(reader)
    .find({ _id: { $in: ids }, visible: false })
    .toArray();
  const hidden = new Set(found.map(({ _id }) => _id));
  return new Set(notices.filter((one) => textsOf(one).some((id) => hidden.has(id))));
}

/** @returns a job that repeats the check later; undefined if the text is visible or the event is outdated */
export async function contentChanged(
  tx: Tx<"notifications">,
  doc: ContentDoc,
): Promise<NewJob<ContentDoc> | undefined> {
  await putNewer(tx, contents, doc);
  if (doc.visible && doc.type === "comment") await restoreUnread(tx, doc._id);
  if (doc.visible || !(await conceal(tx, doc))) return undefined;
  return {
    kind: CONCEAL,
    key: doc._id,
    data: doc,
    dueAt: later(tx.now, SECOND_ERASURE_DELAY_MS),
  };
}

async function restoreUnread(tx: Tx<"notifications">, commentId: string): Promise<void> {
  // The event may be outdated.
  if (!(await contents(tx).findOne({ _id: commentId, visible: true }))) return;
  await notifications(tx).updateMany(
    { commentId, wasUnread: true },
    { $set: { readAt: null, updatedAt: tx.now }, $unset: { wasUnread: "" } },
  );
}

/** @returns false if the text is visible again */
async function conceal(
  tx: Tx<"notifications">,
  { _id, type }: ContentDoc,
): Promise<boolean> {
  const known = await contents(tx).findOne({ _id });
  if (known?.visible !== false) return false;
  const where =
    type === "post"
      ? { "subject.type": "post", "subject.id": _id }
      : { [`${type}Id`]: _id };
  const about: object = { ...where, template: { $nin: [...DECISIONS] } };
  const dropped: object = {
    $set: { status: "dropped", settledAt: tx.now },
    $unset: { variables: 1, reached: 1 },
  };
  await notifications(tx).updateMany({ ...about, status: "queued" }, dropped);
  const texts = type === "post" ? ["title", "text"] : ["text"];
  // For comments, the notification remains without the text, but leaves nothing to read.
  if (type === "comment")
    await notifications(tx).updateMany(
      { ...about, channel: "in_app", readAt: null },
      { $set: { readAt: tx.now, updatedAt: tx.now, wasUnread: true } },
    );
  else await notifications(tx).updateMany(about, { $set: { blank: true } });
  // The title in notifications about comments is that of the post.
  for (const field of texts) {
    const shown: object = { ...about, [`variables.${field}`]: { $gt: "" } };
    const blank: object = { [`variables.${field}`]: "" };
    await notifications(tx).updateMany(shown, { $set: blank });
  }
  return true;
}

export const hideAgain: JobKind<"notifications", ContentDoc> = {
  kind: CONCEAL,
  run:
    async ({ data }) =>
    async (tx) =>
      void (await conceal(tx, data)),
  ...untilDone,
};
