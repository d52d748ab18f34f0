export * from "./get-payment.ts";
export * from "./list-payments.ts";
export * from "./receive-webhook.ts";
