export * from "./debtors.ts";
export * from "./get-overview.ts";
export * from "./journal.ts";
export * from "./list-invoices.ts";
export * from "./list-receivables.ts";
export * from "./list-unit-figures.ts";
