export * from "./payments.ts";
export * from "./reconcile.ts";
export * from "./refunds.ts";
export * from "./state.ts";
export * from "./trial-balance.ts";
