export * from "./confirm-transfer.ts";
export * from "./items.ts";
export * from "./receipts.ts";
