/** Determines who is notified about mentions. */

import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { type Home, homesOfPeople } from "#shared/access/homes";
import { MentionUnknownError } from "../errors.ts";
import type { PostDoc } from "../model.ts";
import { isMember, type PersonDoc, toFacts } from "../people/people.ts";
import { blockedAmong, directoryOf } from "../repository.ts";
import { canSee } from "./audience.ts";

type Addressed = Pick<PostDoc, "buildingId" | "audience" | "publishedAt" | "publishAt">;

export function isAddressed(
  person: PersonDoc,
  { publishedAt, publishAt, ...post }: Addressed,
  homes: readonly Home[],
): boolean {
  const own = homes.filter(({ userId }) => userId === person._id);
  const shown = { authorId: null, public: false, status: "visible" } as const;
  return (
    isMember(person, post.buildingId) &&
    canSee(
      { actor: toFacts(person), waiting: [], homes: own },
      { ...post, ...shown, publishedAt: publishAt ?? publishedAt },
    )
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
