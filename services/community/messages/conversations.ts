/**
 * Pure functions for private conversations and blocks: who takes part, who receives a message, and how many messages
 * are unread.
 */

import { formerResident } from "#shared/directory/names";
import { type ResourceDoc, viewResource } from "#shared/fields";
import { revise } from "#shared/revise";
import { MessageBlockedError, NobodyLeftError } from "../errors.ts";
import { hasLeft, type PeopleById } from "../people/people.ts";

export interface Participant {
  /** The participant's user id, or null if the participant has deleted their account. */
  userId: string | null;
  /** True if the participant has left the building or deleted their account. */
  left: boolean;
  /** The number of received messages that the participant has not read, including removed and hidden messages. */
  unread: number;
}
export interface ConversationDoc extends ResourceDoc {
  buildingId: string;
  title: string | null;
  participants: Participant[];
  /**
   * For a conversation between two people, the key `{buildingId}/{userId}/{userId}`. A unique index on this key ensures
   * that two people have only one conversation in a building. The key is removed when either person leaves.
   */
  pair?: string;
  /**
   * The sort key for "latest activity first": the id of the newest message, or the conversation's own id if there is no
   * message yet. Ids sort by creation time.
   */
  activity: string;
  lastMessageAt: Date | null;
}
export interface BlockDoc {
  /** The id has the form `{blockerId}/{blockedId}`. */
  _id: string;
  blockerId: string;
  blockedId: string;
  createdAt: Date;
}

export const buildBlockId = (blockerId: string, blockedId: string): string =>
  `${blockerId}/${blockedId}`;
export const buildPairKey = (buildingId: string, a: string, b: string): string =>
  [buildingId, ...[a, b].sort()].join("/");

export function newConversation(
  id: string,
  buildingId: string,
  userIds: readonly string[],
  title: string | undefined,
  now: Date,
): ConversationDoc {
  const [a, b] = userIds;
  return {
    _id: id,
    buildingId,
    title: title ?? null,
    participants: userIds.map((userId) => ({ userId, left: false, unread: 0 })),
    ...(userIds.length === 2 && {
      pair: buildPairKey(buildingId, a as string, b as string),
    }),
    activity: id,
    lastMessageAt: null,
    version: 1,
    createdAt: now,
    updatedAt: now,
  };
}

export const isParticipant = (conversation: ConversationDoc, userId: string): boolean =>
  conversation.participants.some(
    (participant) => participant.userId === userId && !participant.left,
  );

/**
 * Returns a copy of the conversation in which `left` is set for each participant who has left the building according to
 * `people`. The stored flag can be out of date for a person who moved out while the conversation was being created.
 */
export const withLeftFlags = (
  conversation: ConversationDoc,
  people: PeopleById,
): ConversationDoc => ({
  ...conversation,
  participants: conversation.participants.map((participant) => {
    const person =
      participant.userId === null ? undefined : people.get(participant.userId);
    return person && hasLeft(person, conversation.buildingId)
      ? { ...participant, left: true }
      : participant;
  }),
});

/**
 * Returns the recipients of a new message: all participants except the sender, people who have left, and `blockedIds`.
 * @throws NobodyLeftError if all other participants have left
 * @throws MessageBlockedError if all remaining participants are in `blockedIds`
 */
export function selectRecipients(
  conversation: ConversationDoc,
  senderId: string,
  blockedIds: ReadonlySet<string>,
): string[] {
  const otherIds = conversation.participants.flatMap(({ userId, left }) =>
    userId !== null && !left && userId !== senderId ? [userId] : [],
  );
  if (otherIds.length === 0) throw new NobodyLeftError();
  const recipients = otherIds.filter((userId) => !blockedIds.has(userId));
  if (recipients.length === 0) throw new MessageBlockedError();
  return recipients;
}

export function withMessage(
  conversation: ConversationDoc,
  messageId: string,
  recipientIds: readonly string[],
  now: Date,
): ConversationDoc {
  return revise(conversation, now, {
    participants: conversation.participants.map((participant) =>
      participant.userId !== null && recipientIds.includes(participant.userId)
        ? { ...participant, unread: participant.unread + 1 }
        : participant,
    ),
    activity: messageId,
    lastMessageAt: now,
  });
}

const updateParticipant = (
  conversation: ConversationDoc,
  userId: string,
  changes: Partial<Participant>,
  now: Date,
): ConversationDoc =>
  revise(conversation, now, {
    participants: conversation.participants.map((participant) =>
      participant.userId === userId ? { ...participant, ...changes } : participant,
    ),
  });

type WithParticipants = Pick<ConversationDoc, "participants">;

export const getUnreadCount = (
  { participants }: WithParticipants,
  userId: string,
): number =>
  participants.find((participant) => participant.userId === userId)?.unread ?? 0;

/** Returns a copy of the conversation in which the user's unread count is replaced. The version is not increased. */
export const withUnreadCount = <C extends WithParticipants>(
  conversation: C,
  userId: string,
  unread: number,
): C => ({
  ...conversation,
  participants: conversation.participants.map((participant) =>
    participant.userId === userId ? { ...participant, unread } : participant,
  ),
});

export const markRead = (
  conversation: ConversationDoc,
  userId: string,
  unread: number,
  now: Date,
): ConversationDoc => updateParticipant(conversation, userId, { unread }, now);

/**
 * Marks a participant as having left, so that they receive no new messages. Also removes the unique key `pair`, so that
 * the same two people can start a new conversation if they become neighbours again.
 * @param forget true if the account was deleted, in which case the user id is erased too
 */
export function removeParticipant(
  conversation: ConversationDoc,
  userId: string,
  now: Date,
  { forget = false } = {},
): ConversationDoc {
  const { pair: _, ...rest } = conversation;
  return updateParticipant(
    rest,
    userId,
    { left: true, unread: 0, ...(forget && { userId: null }) },
    now,
  );
}

export function viewConversation(
  doc: ConversationDoc,
  people: PeopleById,
  userId: string,
  locale?: string,
) {
  const participants = withLeftFlags(doc, people).participants.map((participant) => {
    const name = people.get(participant.userId ?? "")?.displayName ?? "";
    return {
      userId: participant.left ? null : participant.userId,
      name: participant.left ? formerResident(locale) : name,
      left: participant.left,
    };
  });
  return {
    ...viewResource(doc),
    buildingId: doc.buildingId,
    title: doc.title,
    participants,
    unread: getUnreadCount(doc, userId),
    lastMessageAt: doc.lastMessageAt?.toISOString() ?? null,
  };
}

export const viewBlock = ({ blockedId, createdAt }: BlockDoc, people: PeopleById) => ({
  userId: blockedId,
  name: people.get(blockedId)?.displayName ?? "",
  createdAt: createdAt.toISOString(),
});
