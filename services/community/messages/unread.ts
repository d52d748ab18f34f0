import type { Db } from "mongodb";
import { messages, NOT_VISIBLE } from "../repository.ts";
import {
  type ConversationDoc,
  getUnreadCount,
  withUnreadCount,
} from "./conversations.ts";

/**
 * Returns copies of the conversations in which the user's unread count leaves out removed and hidden messages. The
 * corrected count is not stored, because a hidden message counts again once a moderator approves it.
 * A first query finds the conversations that have a removed or hidden message. Only those conversations are recounted,
 * with one query each.
 */
export async function correctUnreadCounts<
  C extends Pick<ConversationDoc, "_id" | "participants">,
>(db: Db, conversations: readonly C[], userId: string): Promise<C[]> {
  const unreadIds = conversations
    .filter((conversation) => getUnreadCount(conversation, userId) > 0)
    .map(({ _id }) => _id);
  if (unreadIds.length === 0) return [...conversations];
  const affectedIds = await messages(db).distinct("conversationId", {
    conversationId: { $in: unreadIds },
    recipientIds: userId,
    ...NOT_VISIBLE,
  });
  return Promise.all(
    conversations.map(async (conversation) => {
      if (!affectedIds.includes(conversation._id)) return conversation;
      const unreadMessages = await messages(db)
        .find(
          { conversationId: conversation._id, recipientIds: userId },
          {
            sort: { _id: -1 },
            limit: getUnreadCount(conversation, userId),
            projection: { status: 1 },
          },
        )
        .toArray();
      const unread = unreadMessages.filter(({ status }) => status === "visible").length;
      return withUnreadCount(conversation, userId, unread);
    }),
  );
}
