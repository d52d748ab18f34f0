/** Determines who is notified about mentions. */
import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { type Home, homesOfPeople, livedIn } from "#shared/access/homes";
import { MentionUnknownError } from "./errors.ts";
import type { PostDoc } from "./model.ts";
import { isMember, type PersonDoc, rolesOf, unitsOf } from "./people.ts";
import { blockedAmong, directoryOf } from "./repository.ts";

type Addressed = Pick<PostDoc, "buildingId" | "audience" | "publishedAt" | "publishAt">;

/** The same rule as `canSee`, based on the directory. */
export function isAddressed(
  person: PersonDoc,
  { buildingId, audience, publishedAt, publishAt }: Addressed,
  homes: readonly Home[],
): boolean {
  if (!isMember(person, buildingId)) return false;
  const [units, roles] = [unitsOf(person, buildingId), rolesOf(person, buildingId)];
  if (
    audience.type === "building" ||
    roles.includes("manager") ||
    roles.includes("admin")
  )
    return true;
  if (audience.type === "unit") {
    const own = homes.filter(({ userId }) => userId === person._id);
    return livedIn(own, audience.unitIds, publishAt ?? publishedAt);
  }
  return audience.roles.some((role) =>
    role === "resident" ? units.length > 0 : roles.includes(role),
  );
}

/** @returns the people to notify, without the author and blocked people @throws MentionUnknownError */
export async function resolveMentions(
  { db, call }: { db: Db; call: Call },
  post: Addressed,
  authorId: string,
  mentions: readonly string[],
): Promise<string[]> {
  if (mentions.length === 0) return [];
  const [people, blocked, homes] = await Promise.all([
    directoryOf(db, mentions),
    blockedAmong(db, authorId, mentions),
    post.audience.type === "unit" ? homesOfPeople(call, mentions) : [],
  ]);
  const stranger = mentions.findIndex((userId) => {
    const person = people.get(userId);
    return !person || !isAddressed(person, post, homes);
  });
  if (stranger >= 0) throw new MentionUnknownError(stranger);
  return mentions.filter((userId) => userId !== authorId && !blocked.has(userId));
}
