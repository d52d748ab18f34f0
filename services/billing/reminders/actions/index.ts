export * from "./remind.ts";
