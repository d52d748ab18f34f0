export * from "./announce.ts";
export * from "./notices.ts";
