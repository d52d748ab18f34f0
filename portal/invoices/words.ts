import { texts } from "../language/texts.ts";

export const t = texts("invoices");
export const statuses = texts("invoices/statuses");
export const lineKinds = texts("invoices/lineKinds");
export const paymentMethods = texts("invoices/ways");
export const explain = texts("invoices/explain");
