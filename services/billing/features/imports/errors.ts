import { conflict, type FieldError, invalid } from "#backbone/basics";

export const AmountsInvalidError = invalid(
  "AMOUNTS_INVALID",
  (_faults: FieldError[]) => "The table has errors, so nothing was imported.",
  (faults) => ({ errors: faults }),
);
export const PlanBasisError = conflict(
  "PLAN_BASIS",
  "This plan charges by shares or areas. A table of own amounts needs a plan with the basis unit.",
);

export const ChargesInvalidError = invalid(
  "CHARGES_INVALID",
  (_faults: FieldError[], total: number) =>
    `The charges have ${total} errors, so nothing was imported. Use ?partial=true to import the valid rows.`,
  (faults) => ({ errors: faults }),
);
