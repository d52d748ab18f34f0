export * from "./accounts.ts";
export * from "./allocations.ts";
export * from "./statement.ts";
