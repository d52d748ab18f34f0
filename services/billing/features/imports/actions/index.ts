export * from "./import-charges.ts";
export * from "./import-opening-balances.ts";
export * from "./import-unit-amounts.ts";
