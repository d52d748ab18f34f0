export * from "./bank-account.ts";
export * from "./settle-bill.ts";
export * from "./statements.ts";
export * from "./transfers.ts";
