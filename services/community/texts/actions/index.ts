export * from "./list-revisions.ts";
export * from "./remove-content.ts";
