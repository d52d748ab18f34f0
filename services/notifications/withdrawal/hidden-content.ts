/**
 * Tracks which posts, comments and messages are hidden or removed. Queued notifications about such a text are dropped,
 * and the text is erased from existing notifications. This is done at once, and again after a delay, because a
 * concurrent transaction may still create a notification from the text.
 */

import { type JobKind, type NewJob, type Tx, untilDone } from "#backbone";
import { later } from "#backbone/basics";
import { SECOND_ERASURE_DELAY_MS } from "#backbone/support";
import { type DbOrTx, declareCollection } from "#shared/mongo/collection";
import { putIfNewer } from "../directory/directory.ts";
import type { NotificationDoc } from "../model.ts";
import { notifications } from "../repository.ts";
import type { Template } from "../templates/templates.ts";

export interface ContentDoc {
  /** The id of the post, comment or message. */
  _id: string;
  type: "post" | "comment" | "message";
  visible: boolean;
  version: number;
}
const contents = declareCollection<ContentDoc>("contents");

const HIDE_JOB_KIND = "conceal";

/** The templates that tell an author of a moderation decision. They are sent even though the text is hidden. */
const MODERATION_TEMPLATES: readonly Template[] = [
  "post_status_changed",
  "comment_status_changed",
  "message_status_changed",
];

type ContentReference = Pick<NotificationDoc, "template" | "commentId" | "messageId"> & {
  subject?: NotificationDoc["subject"];
};

/** Returns the ids of the post, comment or message whose text a notification shows. */
function listContentIds({
  template,
  subject,
  commentId,
  messageId,
}: ContentReference): string[] {
  if (MODERATION_TEMPLATES.includes(template)) return [];
  const postId = subject?.type === "post" ? subject.id : undefined;
  return [postId, commentId, messageId].filter((id) => id !== undefined);
}

/** Returns those of the given notifications that are about a hidden or removed post, comment or message. */
export async function findAboutHiddenContent<N extends ContentReference>(
  reader: DbOrTx,
  notices: readonly N[],
): Promise<Set<N>> {
  const ids = notices.flatMap(listContentIds);
  if (ids.length === 0) return new Set();
  const hiddenContents = await contents(reader)
    .find({ _id: { $in: ids }, visible: false })
    .toArray();
  const hiddenIds = new Set(hiddenContents.map(({ _id }) => _id));
  return new Set(
    notices.filter((notice) => listContentIds(notice).some((id) => hiddenIds.has(id))),
  );
}

/**
 * Stores whether a text is visible, and removes a hidden text from notifications.
 * @returns a job that repeats the removal later, or undefined if the text is visible or a newer event has made it
 * visible
 */
export async function applyContentStatus(
  tx: Tx<"notifications">,
  doc: ContentDoc,
): Promise<NewJob<ContentDoc> | undefined> {
  await putIfNewer(tx, contents, doc);
  if (doc.visible && doc.type === "comment") await restoreUnread(tx, doc._id);
  if (doc.visible || !(await hideInNotifications(tx, doc))) return undefined;
  return {
    kind: HIDE_JOB_KIND,
    key: doc._id,
    data: doc,
    dueAt: later(tx.now, SECOND_ERASURE_DELAY_MS),
  };
}

async function restoreUnread(tx: Tx<"notifications">, commentId: string): Promise<void> {
  // Checks the stored status, because a newer event may already have hidden the comment again.
  if (!(await contents(tx).findOne({ _id: commentId, visible: true }))) return;
  await notifications(tx).updateMany(
    { commentId, wasUnread: true },
    { $set: { readAt: null, updatedAt: tx.now }, $unset: { wasUnread: "" } },
  );
}

/**
 * Drops the queued notifications about a hidden text, and erases the text from the others.
 * @returns false if nothing was done because the text is visible again
 */
async function hideInNotifications(
  tx: Tx<"notifications">,
  { _id, type }: ContentDoc,
): Promise<boolean> {
  const content = await contents(tx).findOne({ _id });
  if (content?.visible !== false) return false;
  const contentFilter =
    type === "post"
      ? { "subject.type": "post", "subject.id": _id }
      : { [`${type}Id`]: _id };
  const filter: object = {
    ...contentFilter,
    template: { $nin: [...MODERATION_TEMPLATES] },
  };
  const dropUpdate: object = {
    $set: { status: "dropped", settledAt: tx.now },
    $unset: { variables: 1, reached: 1 },
  };
  await notifications(tx).updateMany({ ...filter, status: "queued" }, dropUpdate);
  const textFields = type === "post" ? ["title", "text"] : ["text"];
  // A notification about a comment stays in the list without its text, and is marked as read because nothing is left to
  // read. Notifications about a post or a message are hidden completely.
  if (type === "comment")
    await notifications(tx).updateMany(
      { ...filter, channel: "in_app", readAt: null },
      { $set: { readAt: tx.now, updatedAt: tx.now, wasUnread: true } },
    );
  else await notifications(tx).updateMany(filter, { $set: { blank: true } });
  // Erases the quoted text. For a hidden comment the title stays, because it is the title of the post.
  for (const field of textFields) {
    const hasTextFilter: object = { ...filter, [`variables.${field}`]: { $gt: "" } };
    const emptyText: object = { [`variables.${field}`]: "" };
    await notifications(tx).updateMany(hasTextFilter, { $set: emptyText });
  }
  return true;
}

export const repeatHidingJob: JobKind<"notifications", ContentDoc> = {
  kind: HIDE_JOB_KIND,
  run:
    async ({ data }) =>
    async (tx) =>
      void (await hideInNotifications(tx, data)),
  ...untilDone,
};
