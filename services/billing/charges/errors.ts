import { type FieldError, invalid } from "#backbone/basics";

export const ChargesInvalidError = invalid(
  "CHARGES_INVALID",
  (_faults: FieldError[], total: number) =>
    `The charges have ${total} errors, so nothing was imported. Use ?partial=true to import the valid rows.`,
  (faults) => ({ errors: faults }),
);
