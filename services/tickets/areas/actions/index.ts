export * from "./areas.ts";
