export * from "./export-house.ts";
export * from "./import-contacts.ts";
export * from "./import-house.ts";
