import type { Db } from "mongodb";
import type { Call, Tx } from "#backbone";
import { makeIndexes } from "#backbone/support";
import { loadHomesOrEmpty } from "#shared/access/homes";
import { type Actor, isAdmin, isKey } from "#shared/actor";
import { declareCollection } from "#shared/mongo/collection";
import type { FileDoc } from "./files/file-doc.ts";
import {
  type BlockDoc,
  buildBlockId,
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
import { newPerson, type PeopleById, type PersonDoc } from "./people/people.ts";
import type { Viewer } from "./texts/audience.ts";
import type { SilenceDoc, WritingLogDoc } from "./writing-limits/limit-rules.ts";

export const FILES = "content_files";
export const CONVERSATIONS = "conversations";
export const CONTENT_COLLECTIONS: Readonly<Record<ContentType, string>> = {
  post: "posts",
  comment: "comments",
  message: "messages",
};

export const posts = declareCollection<PostDoc>(CONTENT_COLLECTIONS.post);
export const comments = declareCollection<CommentDoc>(CONTENT_COLLECTIONS.comment);
export const messages = declareCollection<MessageDoc>(CONTENT_COLLECTIONS.message);
export const people = declareCollection<PersonDoc>("people");
export const revisions = declareCollection<RevisionDoc>("revisions");
export const flags = declareCollection<FlagDoc>("flags");
export const cases = declareCollection<CaseDoc>("cases");
export const silences = declareCollection<SilenceDoc>("silences");
export const files = declareCollection<FileDoc>(FILES);
export const readReceipts = declareCollection<ReadReceiptDoc>("reads");
export const conversations = declareCollection<ConversationDoc>(CONVERSATIONS);
export const blocks = declareCollection<BlockDoc>("blocks");
/** What each user has written in the last 24 hours, which is needed to enforce the writing limits. */
export const writingLogs = declareCollection<WritingLogDoc>("voices");

/** Records that a user has read a post, and when they first did. */
export interface ReadReceiptDoc {
  /** The id has the form `{postId}/{userId}`. */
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
      // For the feed of a service provider, who sees only the posts that are addressed to the role `provider`.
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
    // Creating this index also creates the collection at startup. Otherwise the first transaction that writes to the
    // collection would create it, and would block other transactions meanwhile.
    makeIndexes(writingLogs(db), [{ key: { lastAt: 1 }, expireAfterSeconds: 86_400 }]),
    readReceipts(db).createIndexes([{ key: { postId: 1 } }, { key: { userId: 1 } }]),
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
      { key: { authorId: 1 }, sparse: true },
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

/** Saves a post, comment or message with `$set`, so stored fields that the given document lacks are kept. */
export async function saveContent(
  tx: Tx<"community">,
  type: ContentType,
  { _id, ...fields }: ContentDoc,
): Promise<void> {
  await tx
    .collection<ContentDoc>(CONTENT_COLLECTIONS[type])
    .updateOne({ _id }, { $set: fields });
}

interface DocByContentType {
  post: PostDoc;
  comment: CommentDoc;
  message: MessageDoc;
}

export const loadContent = <T extends ContentType>(
  tx: Tx<"community">,
  type: T,
  id: string,
) =>
  tx.collection<ContentDoc>(CONTENT_COLLECTIONS[type]).findOne({ _id: id }) as Promise<
    DocByContentType[T] | null
  >;

/**
 * Loads the stored records (name, roles and residencies) of the given users, as a map by user id. Null and unknown ids
 * are skipped.
 */
export async function loadPeopleById(
  db: Db,
  ids: readonly (string | null)[],
): Promise<PeopleById> {
  const uniqueIds = [...new Set(ids.flatMap((id) => id ?? []))];
  if (uniqueIds.length === 0) return new Map();
  const personDocs = await people(db)
    .find({ _id: { $in: uniqueIds } })
    .toArray();
  return new Map(personDocs.map((person) => [person._id, person]));
}

/**
 * Loads what is needed to decide which posts the caller may see: the units in which they live, and the buildings in
 * which their residency is not verified yet.
 */
export async function loadViewer(
  db: Db,
  actor: Actor,
  call: Call,
  loadHomes = loadHomesOrEmpty,
): Promise<Viewer> {
  if (isAdmin(actor) || isKey(actor))
    return { actor, unverifiedBuildingIds: [], homes: [] };
  const [person, homes] = await Promise.all([
    people(db).findOne({ _id: actor.userId }),
    loadHomes(call, actor),
  ]);
  const residencies = person?.residencies ?? [];
  const unverifiedBuildingIds = residencies.flatMap(({ state, buildingId }) =>
    state === "waiting" ? [buildingId] : [],
  );
  return { actor, unverifiedBuildingIds, homes };
}

/** Returns those of `otherIds` who have blocked `userId`, or whom `userId` has blocked. */
export async function findBlockedIds(
  db: Db,
  userId: string,
  otherIds: readonly string[],
): Promise<Set<string>> {
  const ids = otherIds.flatMap((otherId) => [
    buildBlockId(userId, otherId),
    buildBlockId(otherId, userId),
  ]);
  const blockDocs = await blocks(db)
    .find({ _id: { $in: ids } })
    .toArray();
  return new Set(
    blockDocs.map(({ blockerId, blockedId }) =>
      blockerId === userId ? blockedId : blockerId,
    ),
  );
}

/**
 * Loads a person's record, or starts an empty record, applies `change` to it, and saves the result if it differs.
 * @returns the record after the change
 */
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
