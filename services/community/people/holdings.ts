/** What a person holds in the community service: their scheduled announcements and emergencies, and their conversations. */
import type { Holding } from "#shared/access/holdings";
import type { Need } from "#shared/access/holdings-contract";
import { withStatus } from "../model.ts";
import { saveStatusChange } from "../moderation/case-changes.ts";
import { setPostTimer } from "../notices/post-timers.ts";
import { conversations, posts } from "../repository.ts";
import type { PostKind } from "../texts/content.ts";
import { leaveConversations } from "./departure.ts";

function scheduledPosts(kind: PostKind, need: Need): Holding<"community"> {
  const filter = {
    kind,
    publishAt: { $exists: true },
    status: { $ne: "removed" as const },
  };
  return {
    kind: "announcement",
    need,
    list: (source, userIds) =>
      posts(source)
        .find({ ...filter, authorId: { $in: userIds } })
        .map(({ _id: id, authorId, buildingId, title, publishAt: at }) => ({
          id,
          userId: authorId ?? "",
          buildingId,
          title,
          at,
        }))
        .toArray(),
    async end(tx, { userId: authorId, buildingId, actorId }) {
      for (const before of await posts(tx)
        .find({ ...filter, authorId, buildingId })
        .toArray()) {
        const after = withStatus(before, "removed", tx.now);
        await saveStatusChange(tx, "post", before, after, actorId);
        await setPostTimer(tx, after);
      }
    },
  };
}

export const holdings: Holding<"community">[] = [
  scheduledPosts("announcement", "manage"),
  scheduledPosts("emergency", "desk"),
  {
    kind: null,
    need: "visit",
    async list(source, userIds) {
      const docs = await conversations(source)
        .find({ "participants.userId": { $in: userIds } })
        .toArray();
      return docs.flatMap(({ _id: id, buildingId, participants }) =>
        userIds
          .filter((userId) => participants.some((other) => other.userId === userId))
          .map((userId) => ({ id, userId, buildingId })),
      );
    },
    end: (tx, { userId, buildingId }) =>
      leaveConversations(tx, userId, { buildingId }, false),
  },
];
