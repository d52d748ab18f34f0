export * from "./export-person.ts";
