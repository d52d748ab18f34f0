export * from "./teams.ts";
