export * from "./silences.ts";
