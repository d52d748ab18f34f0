import { buildingsOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { conversations } from "../../repository.ts";
import { getUnread } from "../conversations.ts";
import { withoutRemoved } from "../unread.ts";

/** Uses the same conversations as `listConversations`. */
export const countUnread = implement(
  "community.countUnread",
  async ({ actor, store: { db } }) => {
    const mine = buildingsOf(actor, "visit");
    const unread = {
      participants: {
        $elemMatch: { userId: actor.userId, left: false, unread: { $gt: 0 } },
      },
      ...(mine !== "all" && { buildingId: { $in: mine } }),
    };
    const found = await conversations(db)
      .find(unread, { projection: { participants: 1 } })
      .toArray();
    const counts = (await withoutRemoved(db, found, actor.userId))
      .map((one) => getUnread(one, actor.userId))
      .filter((count) => count > 0);
    return {
      conversations: counts.length,
      messages: counts.reduce((sum, count) => sum + count, 0),
    };
  },
);
