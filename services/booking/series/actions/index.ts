export * from "./change-series.ts";
export * from "./create-series.ts";
