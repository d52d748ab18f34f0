export * from "./start.ts";
export * from "./unread.ts";
