export * from "./items.ts";
export * from "./receipts.ts";
