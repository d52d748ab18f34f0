import { buildingsOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { conversations } from "../../repository.ts";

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
    const counts = found.map(
      ({ participants }) =>
        participants.find(({ userId }) => userId === actor.userId)?.unread ?? 0,
    );
    return {
      conversations: found.length,
      messages: counts.reduce((sum, count) => sum + count, 0),
    };
  },
);
