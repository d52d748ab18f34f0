export * from "./passages.ts";
export * from "./query.ts";
export * from "./rebuild.ts";
export * from "./synonyms.ts";
