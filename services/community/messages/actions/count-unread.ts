import { buildingsOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { conversations } from "../../repository.ts";
import { getUnreadCount } from "../conversations.ts";
import { correctUnreadCounts } from "../unread.ts";

/**
 * Counts the caller's unread messages. Only conversations that `listConversations` returns are counted, so that the
 * total matches the list.
 */
export const countUnread = implement(
  "community.countUnread",
  async ({ actor, store: { db } }) => {
    const buildingIds = buildingsOf(actor, "visit");
    const unreadFilter = {
      participants: {
        $elemMatch: { userId: actor.userId, left: false, unread: { $gt: 0 } },
      },
      ...(buildingIds !== "all" && { buildingId: { $in: buildingIds } }),
    };
    const unreadConversations = await conversations(db)
      .find(unreadFilter, { projection: { participants: 1 } })
      .toArray();
    const counts = (await correctUnreadCounts(db, unreadConversations, actor.userId))
      .map((conversation) => getUnreadCount(conversation, actor.userId))
      .filter((count) => count > 0);
    return {
      conversations: counts.length,
      messages: counts.reduce((sum, count) => sum + count, 0),
    };
  },
);
