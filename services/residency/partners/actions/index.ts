export * from "./partners.ts";
