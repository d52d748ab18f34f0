/** Checks the mentions in a post or comment, and decides which of the mentioned people are notified. */

import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { type Home, loadHomesOfPeople } from "#shared/access/homes";
import { MentionUnknownError } from "../errors.ts";
import type { PostDoc } from "../model.ts";
import { isMember, type PersonDoc, toAccessProfile } from "../people/people.ts";
import { findBlockedIds, loadPeopleById } from "../repository.ts";
import { canSee } from "./audience.ts";

type AudienceFields = Pick<
  PostDoc,
  "buildingId" | "audience" | "publishedAt" | "publishAt"
>;

export function isInAudience(
  person: PersonDoc,
  { publishedAt, publishAt, ...post }: AudienceFields,
  homes: readonly Home[],
): boolean {
  const ownHomes = homes.filter(({ userId }) => userId === person._id);
  const audienceOnlyFields = {
    authorId: null,
    public: false,
    status: "visible",
  } as const;
  return (
    isMember(person, post.buildingId) &&
    canSee(
      { actor: toAccessProfile(person), unverifiedBuildingIds: [], homes: ownHomes },
      { ...post, ...audienceOnlyFields, publishedAt: publishAt ?? publishedAt },
    )
  );
}

/**
 * Checks that every mentioned user may see the post, and returns the users to notify. The author is not notified, and
 * neither is anybody who has blocked the author or is blocked by the author.
 * @throws MentionUnknownError if a mentioned user is unknown or may not see the post
 */
export async function resolveMentions(
  { db, call }: { db: Db; call: Call },
  post: AudienceFields,
  authorId: string,
  mentions: readonly string[],
): Promise<string[]> {
  if (mentions.length === 0) return [];
  const [people, blockedIds, homes] = await Promise.all([
    loadPeopleById(db, mentions),
    findBlockedIds(db, authorId, mentions),
    post.audience.type === "unit" ? loadHomesOfPeople(call, mentions) : [],
  ]);
  const invalidIndex = mentions.findIndex((userId) => {
    const person = people.get(userId);
    return !person || !isInAudience(person, post, homes);
  });
  if (invalidIndex >= 0) throw new MentionUnknownError(invalidIndex);
  return mentions.filter((userId) => userId !== authorId && !blockedIds.has(userId));
}
