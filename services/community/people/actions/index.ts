export * from "./blocks.ts";
export * from "./list-members.ts";
export * from "./member-names.ts";
