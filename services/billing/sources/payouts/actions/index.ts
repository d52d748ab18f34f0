export * from "./account.ts";
export * from "./create-run.ts";
export * from "./currencies-of.ts";
export * from "./earnings.ts";
export * from "./read-runs.ts";
