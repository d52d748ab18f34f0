export * from "./accounts.ts";
export * from "./allocations.ts";
export * from "./items.ts";
export * from "./links.ts";
export * from "./remind.ts";
export * from "./statement.ts";
