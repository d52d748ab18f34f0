import type { Db } from "mongodb";
import { messages, NOT_VISIBLE } from "../repository.ts";
import { type ConversationDoc, getUnread, withUnread } from "./conversations.ts";

/**
 * A conversation stores how many of the newest messages a person has not seen. This takes off those that are removed
 * or hidden, for showing only: a hidden one counts again once it is approved. Only conversations that have such a
 * message cost a query of their own.
 */
export async function withoutRemoved<
  C extends Pick<ConversationDoc, "_id" | "participants">,
>(db: Db, found: readonly C[], userId: string): Promise<C[]> {
  const waiting = found.filter((one) => getUnread(one, userId) > 0).map(({ _id }) => _id);
  if (waiting.length === 0) return [...found];
  const affected = await messages(db).distinct("conversationId", {
    conversationId: { $in: waiting },
    recipientIds: userId,
    ...NOT_VISIBLE,
  });
  return Promise.all(
    found.map(async (one) => {
      if (!affected.includes(one._id)) return one;
      const unseen = await messages(db)
        .find(
          { conversationId: one._id, recipientIds: userId },
          { sort: { _id: -1 }, limit: getUnread(one, userId), projection: { status: 1 } },
        )
        .toArray();
      const unread = unseen.filter(({ status }) => status === "visible").length;
      return withUnread(one, userId, unread);
    }),
  );
}
