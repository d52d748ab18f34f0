/**
 * Creates a post in two steps. `draftPost` validates the post and resolves its audience and mentions, and `writePost`
 * then stores the post in a transaction.
 */
import type { Db } from "mongodb";
import type { Call, Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { MAX_LIMIT } from "#backbone/contracts";
import { type Actor, isStaffOf } from "#shared/actor";
import type { ResultOf } from "#shared/contract";
import { FloorEmptyError, ManagersOnlyError, UnitUnknownError } from "../errors.ts";
import { publishMentions, publishPost } from "../events.ts";
import type { FileSubject } from "../files/files.ts";
import { type AttachedFile, newPost, type PostDoc, type PostParams } from "../model.ts";
import { setPostTimer } from "../notices/post-timers.ts";
import { posts } from "../repository.ts";
import { matchesLocation, type UnitLocation } from "../texts/audience.ts";
import { resolveMentions } from "../texts/mentions.ts";
import { enforceWritingLimits, type Writer } from "../writing-limits/enforce-limits.ts";

export interface Draft {
  post: PostDoc;
  /** The ids of the mentioned users who will be notified. */
  notifyIds: string[];
}

interface DraftContext {
  actor: Actor;
  call: Call;
  store: { readonly db: Db };
  now: Date;
}

/**
 * Builds and validates a new post without storing it. This may call the residency service, so it runs before the
 * transaction.
 * @throws UnitUnknownError, FloorEmptyError, MentionUnknownError, and the errors of `newPost`
 */
export async function draftPost(
  { actor, call, store, now }: DraftContext,
  params: PostParams,
  buildingId: string,
): Promise<Draft> {
  const post = await resolveAudienceUnits(
    newPost(newId(), params, buildingId, actor, now),
    actor,
    call,
  );
  const notifyIds = await resolveMentions(
    { db: store.db, call },
    post,
    actor.userId,
    post.mentions,
  );
  return { post, notifyIds };
}

/**
 * Stores a drafted post with its files and its timer. Also publishes the post's events, unless the post is scheduled
 * for later.
 * @param attach attaches the files to the post, and returns them
 * @throws the errors of `enforceWritingLimits` and `attach`
 */
export async function writePost(
  tx: Tx<"community">,
  writer: Writer,
  { post, notifyIds }: Draft,
  attach: (post: FileSubject) => Promise<AttachedFile[]>,
): Promise<PostDoc> {
  const { userId } = writer.actor;
  const submittedText = { type: "post", text: `${post.title}\n${post.body}` } as const;
  await enforceWritingLimits(tx, writer, post.buildingId, submittedText);
  const files = await attach({ type: "post", id: post._id });
  const storedPost: PostDoc = { ...post, ...(files.length > 0 && { files }) };
  posts(tx).later.insertOne(storedPost);
  await setPostTimer(tx, storedPost);
  if (storedPost.publishAt) return storedPost;
  publishPost(tx, "created", storedPost, userId);
  publishMentions(tx, storedPost, storedPost, userId, notifyIds);
  return storedPost;
}

/**
 * If the post is addressed to floors or sections, fills in the ids of the matching units. If it is addressed to listed
 * units, checks that they belong to the building.
 * @throws UnitUnknownError, FloorEmptyError, ManagersOnlyError
 */
async function resolveAudienceUnits(
  post: PostDoc,
  actor: Actor,
  call: Call,
): Promise<PostDoc> {
  const { buildingId, audience } = post;
  const { unitIds, floors, sections } = audience;
  if (floors || sections) {
    if (!isStaffOf(actor, buildingId))
      throw new ManagersOnlyError("write to floors and sections", "managers and staff");
    return {
      ...post,
      audience: { ...audience, unitIds: await findUnitIds(audience, buildingId, call) },
    };
  }
  if (unitIds.length > 0) await checkUnits(buildingId, unitIds, call);
  return post;
}

/**
 * Asks the residency service for all units of the building, and returns the ids of those on the given floors and
 * sections.
 * @throws FloorEmptyError if no unit matches
 */
async function findUnitIds(
  location: UnitLocation,
  buildingId: string,
  call: Call,
): Promise<string[]> {
  const unitIds: string[] = [];
  let cursor: string | null = null;
  do {
    const page: ResultOf<"residency.listUnits"> = await call("residency.listUnits", {
      id: buildingId,
      limit: MAX_LIMIT,
      ...(cursor !== null && { cursor }),
    });
    unitIds.push(...page.items.filter(matchesLocation(location)).map(({ id }) => id));
    cursor = page.nextCursor;
  } while (cursor !== null);
  if (unitIds.length === 0) throw new FloorEmptyError();
  return unitIds;
}

/**
 * Checks with the residency service that all given units belong to the building.
 * @throws UnitUnknownError
 */
async function checkUnits(
  buildingId: string,
  unitIds: string[],
  call: Call,
): Promise<void> {
  const { known: knownIds } = await call("residency.unitsOf", { buildingId, unitIds });
  const unknownIndex = unitIds.findIndex((unitId) => !knownIds.includes(unitId));
  if (unknownIndex >= 0) throw new UnitUnknownError(unknownIndex);
}
