export * from "./authenticate.ts";
export * from "./deliveries.ts";
export * from "./endpoints.ts";
export * from "./export-person.ts";
export * from "./failed.ts";
export * from "./keys.ts";
export * from "./list-holdings.ts";
