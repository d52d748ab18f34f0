export * from "./read.ts";
export * from "./remind.ts";
