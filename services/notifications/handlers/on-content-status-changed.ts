/**
 * Handles posts, comments and messages that are hidden, removed or shown again. The author is notified unless they made
 * the change themselves.
 */
import type { Handle, HandlersOf } from "#backbone";
import type { PayloadOf } from "#shared/contract";
import { type Notice, notify } from "../planning/notify.ts";
import type { ContentStatus } from "../templates/templates.ts";
import { applyContentStatus, type ContentDoc } from "../withdrawal/hidden-content.ts";

type StatusEventName =
  "post.status_changed" | "comment.status_changed" | "message.status_changed";
interface StatusChange {
  content: Pick<ContentDoc, "_id" | "type">;
  /** The notification that tells the author of the new status. */
  notice: Notice;
}

const createStatusHandler =
  <K extends StatusEventName>(
    parsePayload: (payload: PayloadOf<K>, status: ContentStatus) => StatusChange,
  ): Handle<K, "notifications"> =>
  async (event, tx) => {
    const {
      authorId,
      actorId,
      to,
      version,
      noteForAuthor: note = null,
    } = event.payload as PayloadOf<StatusEventName>;
    const { content, notice } = parsePayload(event.payload, {
      to,
      isDecided: !actorId.startsWith("system:"),
      note,
    });
    const recheckJob = await applyContentStatus(tx, {
      ...content,
      visible: to === "visible",
      version,
    });
    if (recheckJob) await tx.reschedule(recheckJob);
    if (authorId === null || authorId === actorId) return;
    await notify(tx, event, { to: [authorId], ...notice });
  };

export const onContentStatusChanged = {
  "post.status_changed": createStatusHandler(({ postId, title }, status) => ({
    content: { _id: postId, type: "post" },
    notice: {
      template: "post_status_changed",
      variables: { title, ...status },
      subject: { type: "post", id: postId },
    },
  })),
  "comment.status_changed": createStatusHandler(({ commentId, postId }, status) => ({
    content: { _id: commentId, type: "comment" },
    notice: {
      template: "comment_status_changed",
      variables: status,
      subject: { type: "post", id: postId },
    },
  })),
  "message.status_changed": createStatusHandler(
    ({ messageId, conversationId }, status) => ({
      content: { _id: messageId, type: "message" },
      notice: {
        template: "message_status_changed",
        variables: status,
        subject: { type: "conversation", id: conversationId },
      },
    }),
  ),
} satisfies HandlersOf<"notifications">;
