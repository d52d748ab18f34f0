import type { Conversation } from "../api/api.ts";

export const listOtherParticipants = (
  { participants }: Conversation,
  myId: string,
): Conversation["participants"] => participants.filter(({ userId }) => userId !== myId);

export const getConversationTitle = (conversation: Conversation, myId: string): string =>
  conversation.title ??
  listOtherParticipants(conversation, myId)
    .map(({ name }) => name)
    .join(", ");
