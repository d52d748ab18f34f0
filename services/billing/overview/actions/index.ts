export * from "./get-overview.ts";
export * from "./list-receivables.ts";
