export * from "./own-words.ts";
export * from "./passages.ts";
export * from "./query.ts";
export * from "./rebuild.ts";
