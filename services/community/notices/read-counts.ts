/** Counts the readers of a post. Only the post's author and the building's managers may see this number. */
import type { Db } from "mongodb";
import { type Actor, isManagerOf } from "#shared/actor";
import type { PostDoc } from "../model.ts";
import { readReceipts } from "../repository.ts";

/**
 * Returns the number of readers by post id. The map contains only posts that the caller has written or whose building
 * they manage.
 */
export async function countReaders(
  db: Db,
  actor: Actor,
  posts: readonly PostDoc[],
): Promise<Map<string, number>> {
  const permittedPosts = posts.filter(
    (post) => post.authorId === actor.userId || isManagerOf(actor, post.buildingId),
  );
  if (permittedPosts.length === 0) return new Map();
  const ids = permittedPosts.map(({ _id }) => _id);
  const rows = await readReceipts(db)
    .aggregate<{ _id: string; count: number }>([
      { $match: { postId: { $in: ids } } },
      { $group: { _id: "$postId", count: { $sum: 1 } } },
    ])
    .toArray();
  const counts = new Map(rows.map(({ _id, count }) => [_id, count]));
  return new Map(ids.map((id) => [id, counts.get(id) ?? 0]));
}
