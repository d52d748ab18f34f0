/** Handles hidden and removed texts. Authors are notified if somebody else or a rule made the decision. */
import type { Handle, HandlersOf } from "#backbone";
import type { PayloadOf } from "#shared/contract";
import { type Notice, notify } from "../planning/notify.ts";
import { type ContentDoc, contentChanged } from "../withdrawal/hidden-content.ts";

type Changed =
  | "post.status_changed"
  | "comment.status_changed"
  | "message.status_changed";
interface Read {
  content: Pick<ContentDoc, "_id" | "type">;
  /** Notification for the author. */
  notice: Notice;
}

const changed =
  <K extends Changed>(
    read: (payload: PayloadOf<K>) => Read,
  ): Handle<K, "notifications"> =>
  async (event, tx) => {
    const { authorId, actorId, to, version } = event.payload as PayloadOf<Changed>;
    const { content, notice } = read(event.payload);
    const onceMore = await contentChanged(tx, {
      ...content,
      visible: to === "visible",
      version,
    });
    if (onceMore) await tx.reschedule(onceMore);
    if (authorId === null || authorId === actorId) return;
    await notify(tx, event, { to: [authorId], ...notice });
  };

export const onContentStatusChanged = {
  "post.status_changed": changed(({ postId, title, to }) => ({
    content: { _id: postId, type: "post" },
    notice: {
      template: "post_status_changed",
      variables: { title, to },
      subject: { type: "post", id: postId },
    },
  })),
  "comment.status_changed": changed(({ commentId, postId, to }) => ({
    content: { _id: commentId, type: "comment" },
    notice: {
      template: "comment_status_changed",
      variables: { to },
      subject: { type: "post", id: postId },
    },
  })),
  "message.status_changed": changed(({ messageId, conversationId, to }) => ({
    content: { _id: messageId, type: "message" },
    notice: {
      template: "message_status_changed",
      variables: { to },
      subject: { type: "conversation", id: conversationId },
    },
  })),
} satisfies HandlersOf<"notifications">;
