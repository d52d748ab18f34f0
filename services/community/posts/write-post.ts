/** Writes a post: first checks it and finds its readers, then stores it in a transaction. */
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
import { liesIn, type Place } from "../texts/audience.ts";
import { resolveMentions } from "../texts/mentions.ts";
import { raiseVoice, type Speaker } from "../writing-limits/speak.ts";

export interface Draft {
  post: PostDoc;
  /** Mentioned people who will be notified. */
  told: string[];
}

interface Writing {
  actor: Actor;
  call: Call;
  store: { readonly db: Db };
  now: Date;
}

/** @throws the errors of `newPost`, UnitUnknownError, FloorEmptyError, MentionUnknownError */
export async function draftPost(
  { actor, call, store, now }: Writing,
  asked: PostParams,
  buildingId: string,
): Promise<Draft> {
  const post = await withUnits(
    newPost(newId(), asked, buildingId, actor, now),
    actor,
    call,
  );
  const told = await resolveMentions(
    { db: store.db, call },
    post,
    actor.userId,
    post.mentions,
  );
  return { post, told };
}

/** @param attach attaches the files @throws the errors of `raiseVoice` and `attach` */
export async function writePost(
  tx: Tx<"community">,
  speaker: Speaker,
  { post, told }: Draft,
  attach: (post: FileSubject) => Promise<AttachedFile[]>,
): Promise<PostDoc> {
  const { userId } = speaker.actor;
  const words = { type: "post", text: `${post.title}\n${post.body}` } as const;
  await raiseVoice(tx, speaker, post.buildingId, words);
  const files = await attach({ type: "post", id: post._id });
  const written: PostDoc = { ...post, ...(files.length > 0 && { files }) };
  await posts(tx).insertOne(written);
  await setPostTimer(tx, written);
  if (written.publishAt) return written;
  publishPost(tx, "created", written, userId);
  publishMentions(tx, written, written, userId, told);
  return written;
}

/** @throws UnitUnknownError, FloorEmptyError, ManagersOnlyError */
async function withUnits(post: PostDoc, actor: Actor, call: Call): Promise<PostDoc> {
  const { buildingId, audience } = post;
  const { unitIds, floors, sections } = audience;
  if (floors || sections) {
    if (!isStaffOf(actor, buildingId))
      throw new ManagersOnlyError("write to floors and sections", "managers and staff");
    return {
      ...post,
      audience: { ...audience, unitIds: await unitsIn(audience, buildingId, call) },
    };
  }
  if (unitIds.length > 0) await checkUnits(buildingId, unitIds, call);
  return post;
}

/** @throws FloorEmptyError */
async function unitsIn(place: Place, buildingId: string, call: Call): Promise<string[]> {
  const found: string[] = [];
  let cursor: string | null = null;
  do {
    const page: ResultOf<"residency.listUnits"> = await call("residency.listUnits", {
      id: buildingId,
      limit: MAX_LIMIT,
      ...(cursor !== null && { cursor }),
    });
    found.push(...page.items.filter(liesIn(place)).map(({ id }) => id));
    cursor = page.nextCursor;
  } while (cursor !== null);
  if (found.length === 0) throw new FloorEmptyError();
  return found;
}

/** @throws UnitUnknownError */
async function checkUnits(
  buildingId: string,
  unitIds: string[],
  call: Call,
): Promise<void> {
  const { known } = await call("residency.unitsOf", { buildingId, unitIds });
  const stranger = unitIds.findIndex((unitId) => !known.includes(unitId));
  if (stranger >= 0) throw new UnitUnknownError(stranger);
}
