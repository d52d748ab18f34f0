export * from "./bills.ts";
