export * from "./create.ts";
export * from "./export-person.ts";
export * from "./finish.ts";
export * from "./get.ts";
export * from "./list.ts";
