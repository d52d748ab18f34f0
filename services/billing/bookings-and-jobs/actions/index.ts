export * from "./preview-refund.ts";
