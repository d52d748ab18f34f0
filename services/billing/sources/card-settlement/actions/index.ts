export * from "./confirm-payment.ts";
export * from "./pay-invoice.ts";
export * from "./refunds.ts";
