/** Declares the actions for private conversations and their messages. */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action } from "#shared/contract";
import { byId, command, creation, Id, line, text } from "#shared/fields";
import { FileIds } from "../files/contract.ts";
import { declareDeleteAction } from "../posts/contract.ts";
import { ConversationSchema, MessageSchema } from "../schemas.ts";

export const messageActions = {
  createConversation: action({
    summary:
      "Start a conversation with members of the same building. With one person, an existing conversation is returned",
    access: "user",
    params: {
      buildingId: Type.Optional(Id),
      participantIds: Type.Array(Id, {
        minItems: 1,
        maxItems: 20,
        uniqueItems: true,
        description: "The user ids of the other participants, without the caller.",
      }),
      title: Type.Optional(line(80)),
    },
    result: ConversationSchema,
    rest: creation("/conversations", "/conversations/{id}", { perMinute: 30 }),
  }),
  listConversations: action({
    summary: "List the caller's conversations, latest activity first",
    access: "user",
    params: pagingParams,
    result: pageOf(ConversationSchema),
    rest: { method: "GET", path: "/conversations" },
  }),
  countUnread: action({
    summary: "Count the unread messages, and the conversations that contain them",
    access: "internal",
    params: {},
    result: Type.Object({ conversations: Type.Integer(), messages: Type.Integer() }),
  }),
  getConversation: action({
    summary: "Show a conversation",
    access: "user",
    params: byId,
    result: ConversationSchema,
    rest: { method: "GET", path: "/conversations/{id}" },
  }),
  sendMessage: action({
    summary:
      "Send a text, files or both to a conversation. The message does not reach people who have blocked the sender or are blocked by them",
    access: "user",
    params: { id: Id, body: Type.Optional(text(5_000)), fileIds: FileIds },
    result: MessageSchema,
    rest: creation(
      "/conversations/{id}/messages",
      "/conversations/{conversationId}/messages",
      { perMinute: 60 },
    ),
  }),
  listMessages: action({
    summary: "List the messages of a conversation, newest first",
    access: "user",
    params: { id: Id, ...pagingParams },
    result: pageOf(MessageSchema),
    rest: { method: "GET", path: "/conversations/{id}/messages" },
  }),
  deleteMessage: declareDeleteAction("message", "its sender"),
  readConversation: action({
    summary: "Mark a conversation as read, completely or up to a message",
    access: "user",
    worksWhenRetired: true,
    params: { id: Id, upTo: Type.Optional(Id) },
    result: ConversationSchema,
    rest: command("/conversations/{id}/read"),
  }),
};
