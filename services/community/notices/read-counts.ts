/** Counts the readers of a post, for its author and the managers. */
import type { Db } from "mongodb";
import { type Actor, isManagerOf } from "#shared/actor";
import type { PostDoc } from "../model.ts";
import { reads } from "../repository.ts";

/** Numbers by post, only for posts whose readers the caller may see. */
export async function readCounts(
  db: Db,
  actor: Actor,
  of: readonly PostDoc[],
): Promise<Map<string, number>> {
  const shown = of.filter(
    (post) => post.authorId === actor.userId || isManagerOf(actor, post.buildingId),
  );
  if (shown.length === 0) return new Map();
  const ids = shown.map(({ _id }) => _id);
  const counted = await reads(db)
    .aggregate<{ _id: string; count: number }>([
      { $match: { postId: { $in: ids } } },
      { $group: { _id: "$postId", count: { $sum: 1 } } },
    ])
    .toArray();
  const counts = new Map(counted.map(({ _id, count }) => [_id, count]));
  return new Map(ids.map((id) => [id, counts.get(id) ?? 0]));
}
