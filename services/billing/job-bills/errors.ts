import { conflict } from "#backbone/basics";

export const BillNotOpenError = conflict(
  "BILL_NOT_OPEN",
  (status: string) => `The bill is ${status}; only an open one can be settled.`,
);
export const BillNotDebitedError = conflict(
  "BILL_NOT_DEBITED",
  "The bank statements since the order have too few debits to contain this payment. Import the statement that shows it first.",
);
export const BillNotPaidError = conflict(
  "BILL_NOT_PAID",
  (status: string) => `The bill is ${status}; only a paid one can be reopened.`,
);
