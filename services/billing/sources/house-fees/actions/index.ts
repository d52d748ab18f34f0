export * from "./corrections.ts";
export * from "./issue-invoice.ts";
export * from "./letters.ts";
export * from "./plans.ts";
export * from "./runs.ts";
export * from "./unit-amounts.ts";
export * from "./units.ts";
