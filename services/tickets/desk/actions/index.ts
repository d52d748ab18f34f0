export * from "./assign-many.ts";
export * from "./export-csv.ts";
export { findByNumber } from "./find-by-number.ts";
export * from "./get-activity.ts";
export * from "./list.ts";
export * from "./list-related.ts";
export * from "./totals.ts";
export * from "./transition-many.ts";
export * from "./views.ts";
