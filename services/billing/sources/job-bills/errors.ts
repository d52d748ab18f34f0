import { at, conflict, invalid } from "#backbone/basics";
import { type Money, toDecimalString } from "#shared/money";

export const BillNotOpenError = conflict(
  "BILL_NOT_OPEN",
  (status: string) => `The bill is ${status}; only an open one can be settled.`,
);
export const BillNotDebitedError = conflict(
  "BILL_NOT_DEBITED",
  "Which debits have paid the bill? Send transferIds from GET /job-bills/{id}/debits whose unused amounts cover it (or add isPaidInFull after a discount), or paidOn if no statement reaches the day of the payment.",
);
export const BillDiscountError = conflict(
  "BILL_DISCOUNT_UNUSUAL",
  (missing: Money) =>
    `The debits are ${toDecimalString(missing)} ${missing.currency} less than the bill, which is more than a usual discount. Choose other debits, or confirm with ${missing.amount} as discount.`,
  (missing) => ({ conflicts: [missing] }),
);
export const BillPaymentDayError = invalid(
  "BILL_PAYMENT_DAY",
  "paidOn must be between the day of the order and today, and can't be sent together with transferIds.",
  at("/paidOn", "is not allowed"),
);
export const BillConfirmedError = conflict(
  "BILL_CONFIRMED",
  "A bank statement has confirmed this payment. Release its transfer first.",
);
export const BillNotPaidError = conflict(
  "BILL_NOT_PAID",
  (status: string) => `The bill is ${status}; only a paid one can be reopened.`,
);
