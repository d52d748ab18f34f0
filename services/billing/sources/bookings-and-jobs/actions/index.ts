export * from "./clear-provider-debt.ts";
export * from "./preview-payout-run.ts";
export * from "./preview-refund.ts";
