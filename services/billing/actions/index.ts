export * from "../books/actions/index.ts";
export * from "../fees/actions/index.ts";
export * from "../invoicing/actions/index.ts";
export * from "../ops/actions/index.ts";
export * from "../payments/actions/index.ts";
export * from "../payouts/actions/index.ts";
export * from "../statements/actions/index.ts";
export * from "./export-person.ts";
