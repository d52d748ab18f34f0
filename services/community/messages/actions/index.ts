export * from "./count-unread.ts";
export * from "./create-conversation.ts";
export * from "./list-messages.ts";
export * from "./read-conversations.ts";
export * from "./send-message.ts";
