export * from "./deputies.ts";
