export * from "./feeds.ts";
export * from "./get-ics.ts";
