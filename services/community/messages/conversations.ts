/** Rules for conversations and blocks: participants, recipients, unread messages. */
import { type ResourceDoc, viewResource } from "#shared/fields";
import { revise } from "#shared/revise";
import { MessageBlockedError, NobodyLeftError } from "../errors.ts";
import { type Directory, FORMER, hasLeft } from "../people/people.ts";

export interface Participant {
  /** null: a deleted account. */
  userId: string | null;
  left: boolean;
  /** Number of messages since their last visit, removed ones included. */
  unread: number;
}
export interface ConversationDoc extends ResourceDoc {
  buildingId: string;
  title: string | null;
  participants: Participant[];
  /**
   * `{buildingId}/{userId}/{userId}` with a unique index, because two people have only one conversation. Absent after
   * one has left.
   */
  pair?: string;
  /** Id of the last message, or of the conversation. Used for sorting. */
  activity: string;
  lastMessageAt: Date | null;
}
export interface BlockDoc {
  /** `{blockerId}/{blockedId}` */
  _id: string;
  blockerId: string;
  blockedId: string;
  createdAt: Date;
}

export const blockId = (blockerId: string, blockedId: string): string =>
  `${blockerId}/${blockedId}`;
export const pairKey = (buildingId: string, a: string, b: string): string =>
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
    ...(userIds.length === 2 && { pair: pairKey(buildingId, a as string, b as string) }),
    activity: id,
    lastMessageAt: null,
    version: 1,
    createdAt: now,
    updatedAt: now,
  };
}

export const isIn = (conversation: ConversationDoc, userId: string): boolean =>
  conversation.participants.some((one) => one.userId === userId && !one.left);

/** Removes participants who moved out while the conversation was being created. */
export const withoutGone = (
  conversation: ConversationDoc,
  people: Directory,
): ConversationDoc => ({
  ...conversation,
  participants: conversation.participants.map((one) => {
    const person = one.userId === null ? undefined : people.get(one.userId);
    return person && hasLeft(person, conversation.buildingId)
      ? { ...one, left: true }
      : one;
  }),
});

/** Returns the recipients of a message. @throws NobodyLeftError, MessageBlockedError if all are blocked */
export function recipientsOf(
  conversation: ConversationDoc,
  senderId: string,
  blocked: ReadonlySet<string>,
): string[] {
  const others = conversation.participants.flatMap(({ userId, left }) =>
    userId !== null && !left && userId !== senderId ? [userId] : [],
  );
  if (others.length === 0) throw new NobodyLeftError();
  const recipients = others.filter((userId) => !blocked.has(userId));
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
    participants: conversation.participants.map((one) =>
      one.userId !== null && recipientIds.includes(one.userId)
        ? { ...one, unread: one.unread + 1 }
        : one,
    ),
    activity: messageId,
    lastMessageAt: now,
  });
}

const change = (
  conversation: ConversationDoc,
  userId: string,
  to: Partial<Participant>,
  now: Date,
): ConversationDoc =>
  revise(conversation, now, {
    participants: conversation.participants.map((one) =>
      one.userId === userId ? { ...one, ...to } : one,
    ),
  });

type Counted = Pick<ConversationDoc, "participants">;

export const getUnread = ({ participants }: Counted, userId: string): number =>
  participants.find((one) => one.userId === userId)?.unread ?? 0;

/** The same version with another count. */
export const withUnread = <C extends Counted>(
  conversation: C,
  userId: string,
  unread: number,
): C => ({
  ...conversation,
  participants: conversation.participants.map((one) =>
    one.userId === userId ? { ...one, unread } : one,
  ),
});

export const withRead = (
  conversation: ConversationDoc,
  userId: string,
  unread: number,
  now: Date,
): ConversationDoc => change(conversation, userId, { unread }, now);

/**
 * The person can't read new messages. If the two become neighbours again, they can start a new conversation. @param
 * forget the account was deleted
 */
export function withoutPerson(
  conversation: ConversationDoc,
  userId: string,
  now: Date,
  { forget = false } = {},
): ConversationDoc {
  const { pair: _, ...rest } = conversation;
  return change(
    rest,
    userId,
    { left: true, unread: 0, ...(forget && { userId: null }) },
    now,
  );
}

export function viewConversation(
  doc: ConversationDoc,
  people: Directory,
  userId: string,
) {
  const participants = withoutGone(doc, people).participants.map((one) => {
    const name = people.get(one.userId ?? "")?.displayName ?? "";
    return {
      userId: one.left ? null : one.userId,
      name: one.left ? FORMER : name,
      left: one.left,
    };
  });
  return {
    ...viewResource(doc),
    buildingId: doc.buildingId,
    title: doc.title,
    participants,
    unread: getUnread(doc, userId),
    lastMessageAt: doc.lastMessageAt?.toISOString() ?? null,
  };
}

export const viewBlock = ({ blockedId, createdAt }: BlockDoc, people: Directory) => ({
  userId: blockedId,
  name: people.get(blockedId)?.displayName ?? "",
  createdAt: createdAt.toISOString(),
});
