export * from "./decide-case.ts";
export * from "./flag-content.ts";
export * from "./list-cases.ts";
export * from "./read-flags.ts";
