export * from "./bank.ts";
export * from "./debtors.ts";
export * from "./fees.ts";
export * from "./find-payers.ts";
export * from "./letters.ts";
