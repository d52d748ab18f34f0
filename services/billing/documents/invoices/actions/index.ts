export * from "./read.ts";
export * from "./settings.ts";
