import type { Db } from "mongodb";
import type { Call, Tx } from "#backbone";
import { makeIndexes } from "#backbone/support";
import { homesOrNone } from "#shared/access/homes";
import { type Actor, isAdmin, isKey } from "#shared/actor";
import { declareCollection } from "#shared/mongo/collection";
import type { FileDoc } from "./files/file-doc.ts";
import {
  type BlockDoc,
  blockId,
  type ConversationDoc,
} from "./messages/conversations.ts";
import type {
  CommentDoc,
  ContentDoc,
  ContentType,
  MessageDoc,
  PostDoc,
  RevisionDoc,
} from "./model.ts";
import type { CaseDoc, FlagDoc } from "./moderation/moderation.ts";
import { type Directory, newPerson, type PersonDoc } from "./people/people.ts";
import type { Viewer } from "./texts/audience.ts";
import type { SilenceDoc, VoiceDoc } from "./writing-limits/voice.ts";

export const FILES = "content_files";
export const CONVERSATIONS = "conversations";
export const CONTENT: Readonly<Record<ContentType, string>> = {
  post: "posts",
  comment: "comments",
  message: "messages",
};

export const posts = declareCollection<PostDoc>(CONTENT.post);
export const comments = declareCollection<CommentDoc>(CONTENT.comment);
export const messages = declareCollection<MessageDoc>(CONTENT.message);
export const people = declareCollection<PersonDoc>("people");
export const revisions = declareCollection<RevisionDoc>("revisions");
export const flags = declareCollection<FlagDoc>("flags");
export const cases = declareCollection<CaseDoc>("cases");
export const silences = declareCollection<SilenceDoc>("silences");
export const files = declareCollection<FileDoc>(FILES);
export const reads = declareCollection<ReadDoc>("reads");
export const conversations = declareCollection<ConversationDoc>(CONVERSATIONS);
export const blocks = declareCollection<BlockDoc>("blocks");
export const voices = declareCollection<VoiceDoc>("voices");

/** Records that somebody has read a post. */
export interface ReadDoc {
  /** `{postId}/{userId}` */
  _id: string;
  postId: string;
  userId: string;
  at: Date;
}

export const NOT_VISIBLE = { status: { $in: ["hidden", "removed"] as const } };

export async function ensureIndexes(db: Db): Promise<void> {
  const unique = { unique: true, sparse: true } as const;
  await Promise.all([
    posts(db).createIndexes([
      { key: { place: -1 } },
      { key: { buildingId: 1, place: -1 } },
      { key: { buildingId: 1, kind: 1, place: -1 } },
      ...["publishAt", "expired"].map((field) => ({
        name: `with_${field}`,
        key: { buildingId: 1, place: -1, [field]: 1 },
        partialFilterExpression: { [field]: { $exists: true } },
      })),
      { key: { buildingId: 1, updatedAt: 1, _id: 1 } },
      { key: { authorId: 1, place: -1 } },
      // A tradesperson reads only the posts to their role.
      { key: { buildingId: 1, "audience.roles": 1, place: -1 } },
      { key: { mentions: 1 } },
      { key: { batchId: 1 }, sparse: true },
    ]),
    makeIndexes(silences(db), [
      { key: { buildingId: 1, userId: -1 } },
      { key: { userId: 1 } },
      { key: { until: 1 }, expireAfterSeconds: 0 },
    ]),
    files(db).createIndexes([
      { key: { ownerId: 1, subject: 1 } },
      { key: { "subject.id": 1 } },
      { key: { contentId: 1 }, sparse: true },
    ]),
    // Created at the start, because creating a collection in a transaction blocks all others.
    makeIndexes(voices(db), [{ key: { lastAt: 1 }, expireAfterSeconds: 86_400 }]),
    reads(db).createIndexes([{ key: { postId: 1 } }, { key: { userId: 1 } }]),
    comments(db).createIndexes([
      { key: { postId: 1, _id: -1 } },
      { key: { postId: 1, status: 1 } },
      { key: { authorId: 1 } },
      { key: { mentions: 1 } },
    ]),
    messages(db).createIndexes([
      { key: { conversationId: 1, _id: -1 } },
      { key: { authorId: 1 } },
      { key: { recipientIds: 1, conversationId: 1, _id: 1 } },
      { key: { conversationId: 1, status: 1 }, partialFilterExpression: NOT_VISIBLE },
    ]),
    revisions(db).createIndexes([
      { key: { contentId: 1, _id: -1 } },
      { key: { authorId: 1 } },
    ]),
    flags(db).createIndexes([
      { key: { open: 1 }, ...unique },
      { key: { contentId: 1, status: 1 } },
      { key: { reporterId: 1, _id: -1 } },
    ]),
    cases(db).createIndexes([
      { key: { contentId: 1 } },
      { key: { open: 1 }, ...unique },
      { key: { buildingId: 1, status: 1, _id: -1 } },
      { key: { buildingId: 1, _id: -1 } },
    ]),
    conversations(db).createIndexes([
      { key: { pair: 1 }, ...unique },
      { key: { "participants.userId": 1, activity: -1 } },
    ]),
    blocks(db).createIndexes([
      { key: { blockerId: 1, _id: -1 } },
      { key: { blockedId: 1 } },
    ]),
    people(db).createIndexes([
      { key: { "residencies.buildingId": 1 } },
      { key: { "roles.buildingId": 1 } },
    ]),
  ]);
}

/** Adds the sort key to older posts. */
export async function placePosts(db: Db): Promise<void> {
  await posts(db).updateMany({ place: { $exists: false } }, [
    { $set: { place: "$_id", publishedAt: "$createdAt" } },
  ]);
}

/** Updates the existing fields. */
export async function saveContent(
  tx: Tx<"community">,
  type: ContentType,
  { _id, ...fields }: ContentDoc,
): Promise<void> {
  await tx.collection<ContentDoc>(CONTENT[type]).updateOne({ _id }, { $set: fields });
}

interface Contents {
  post: PostDoc;
  comment: CommentDoc;
  message: MessageDoc;
}

export const loadContent = <T extends ContentType>(
  tx: Tx<"community">,
  type: T,
  id: string,
) =>
  tx.collection<ContentDoc>(CONTENT[type]).findOne({ _id: id }) as Promise<
    Contents[T] | null
  >;

/** Directory entries by id. Unknown people are missing. */
export async function directoryOf(
  db: Db,
  ids: readonly (string | null)[],
): Promise<Directory> {
  const wanted = [...new Set(ids.flatMap((id) => id ?? []))];
  if (wanted.length === 0) return new Map();
  const found = await people(db)
    .find({ _id: { $in: wanted } })
    .toArray();
  return new Map(found.map((person) => [person._id, person]));
}

/** The caller, with their homes and the buildings in which their claim is not verified yet. */
export async function viewerOf(
  db: Db,
  actor: Actor,
  call: Call,
  readHomes = homesOrNone,
): Promise<Viewer> {
  if (isAdmin(actor) || isKey(actor)) return { actor, waiting: [], homes: [] };
  const [person, homes] = await Promise.all([
    people(db).findOne({ _id: actor.userId }),
    readHomes(call, actor),
  ]);
  const residencies = person?.residencies ?? [];
  const waiting = residencies.flatMap(({ state, buildingId }) =>
    state === "waiting" ? [buildingId] : [],
  );
  return { actor, waiting, homes };
}

/** The people among `others` who have blocked `userId` or are blocked by them. */
export async function blockedAmong(
  db: Db,
  userId: string,
  others: readonly string[],
): Promise<Set<string>> {
  const ids = others.flatMap((other) => [blockId(userId, other), blockId(other, userId)]);
  const found = await blocks(db)
    .find({ _id: { $in: ids } })
    .toArray();
  return new Set(
    found.map(({ blockerId, blockedId }) =>
      blockerId === userId ? blockedId : blockerId,
    ),
  );
}

/** Reads a person, lets `change` decide, and saves changes. @returns the new state */
export async function changePerson(
  tx: Tx<"community">,
  userId: string,
  change: (person: PersonDoc) => PersonDoc,
): Promise<PersonDoc> {
  const collection = people(tx);
  const before = (await collection.findOne({ _id: userId })) ?? newPerson(userId);
  const after = change(before);
  if (after === before) return before;
  const { _id, ...fields } = after;
  await collection.updateOne({ _id }, { $set: fields }, { upsert: true });
  return after;
}
