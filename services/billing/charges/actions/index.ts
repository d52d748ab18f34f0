export * from "./import-charges.ts";
