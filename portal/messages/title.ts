import type { Conversation } from "../api/api.ts";

export const othersIn = (
  { participants }: Conversation,
  myId: string,
): Conversation["participants"] => participants.filter(({ userId }) => userId !== myId);

export const titleOf = (conversation: Conversation, myId: string): string =>
  conversation.title ??
  othersIn(conversation, myId)
    .map(({ name }) => name)
    .join(", ");
