import { at, conflict, invalid } from "#backbone/basics";
import { type Money, toDecimalString } from "#shared/money";

export const AboveCreditError = conflict(
  "ABOVE_CREDIT",
  (credit: Money) =>
    `The credit that can be used is ${toDecimalString(credit)} ${credit.currency}. Nothing was changed.`,
);
export const OtherLoginError = conflict(
  "ACCOUNT_OF_OTHER_LOGIN",
  "The account belongs to another login, and one person's money never becomes another's.",
);
export const SameAccountError = invalid(
  "ACCOUNT_SAME",
  "An account can't be merged into itself.",
  at("/accountId", "must be another account"),
);
export const OpeningExistsError = conflict(
  "OPENING_BALANCE_EXISTS",
  "The account has an opening balance. Reverse that one first.",
);
export const OpeningZeroError = invalid(
  "OPENING_BALANCE_ZERO",
  "An account without debt or credit needs no opening balance.",
  at("/amount", "must not be 0"),
);
export const NotManualError = conflict(
  "ITEM_NOT_MANUAL",
  "Only what a manager has recorded can be reversed. Release the transfer, or refund the payment.",
);
export const InStatementError = conflict(
  "RECEIPT_IN_STATEMENT",
  (day: string) =>
    `A bank statement has booked this amount with this payer on ${day}. If this is other money, send separate: true.`,
);
export const RecordedAlreadyError = conflict(
  "RECEIPT_RECORDED",
  (day: string) =>
    `This amount is recorded for this payer already, on ${day}. If this is other money, send separate: true.`,
);
export const NameMissingError = invalid(
  "ACCOUNT_NAME_MISSING",
  "Say whose account it is: payerId of somebody with a login, or a name.",
  at("/name", "is required where there is no payerId"),
);
export const AccountStatementTooLongError = invalid(
  "ACCOUNT_STATEMENT_TOO_LONG",
  (maxLines: number) =>
    `There are more than ${maxLines} lines between these days. Ask for a shorter time.`,
  () => at("/to", "is too long after from"),
);
export const NotLinkedError = conflict(
  "ACCOUNT_NOT_LINKED",
  "The account was opened for this login and has never been anybody else's. Credit the invoices that are wrong.",
);
export const NotMovableError = invalid(
  "ACCOUNT_ENTRY_NOT_MOVABLE",
  "Only what the preview lists can go with the login, and the parts of one transfer only together. Nothing was changed.",
  at("/moveIds", "must be ids from the preview"),
);
export const WriteOffAboveDebtError = conflict(
  "WRITE_OFF_ABOVE_DEBT",
  (open: Money, day: string) =>
    `At most ${toDecimalString(open)} ${open.currency} can be written off on ${day}. Write off less, or choose a later day.`,
  (open) => ({ conflicts: [open] }),
);
export const NothingToRemindError = conflict(
  "NOTHING_TO_REMIND",
  "Nothing of the payer is overdue, or its payment may be on the way.",
);
export const PayerUnreachableError = conflict(
  "PAYER_UNREACHABLE",
  "The payer has neither a login nor an e-mail address. Add an address, or send way: letter and print reminder.pdf.",
);
export const RemindedTodayError = conflict(
  "REMINDED_TODAY",
  "The payer was already reminded today.",
);

export const ReceiptAboveRestError = conflict(
  "RECEIPT_ABOVE_REST",
  (rest: Money) =>
    `Only ${toDecimalString(rest)} ${rest.currency} are left to pay of this invoice. Write down no more than that.`,
);

export const ReceiptReversedError = conflict(
  "RECEIPT_REVERSED",
  "This payment was taken back already.",
);
