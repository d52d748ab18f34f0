export * from "./export-person.ts";
export * from "./find.ts";
export * from "./missed.ts";
export * from "./overview.ts";
export * from "./since.ts";
export * from "./start.ts";
export * from "./unread.ts";
