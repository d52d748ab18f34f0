import { at, conflict, invalid } from "#backbone/basics";
import { decimal, type Money } from "#shared/money";

export const ReceiptAboveRestError = conflict(
  "RECEIPT_ABOVE_REST",
  (rest: Money) =>
    `Only ${decimal(rest)} ${rest.currency} are left to pay of this invoice. Write down no more than that.`,
);
export const ReceiptReversedError = conflict(
  "RECEIPT_REVERSED",
  "This payment was taken back already.",
);
export const DayAheadError = invalid(
  "DAY_AHEAD",
  (today: string, _pointer?: string) =>
    `Money comes today or has come before: it is ${today} there.`,
  (_, pointer = "/day") => at(pointer, "must not be in the future"),
);
export const JournalTooLongError = invalid(
  "JOURNAL_TOO_LONG",
  (most: number) =>
    `There are more than ${most} lines between these days. Ask for a shorter time, a quarter for instance.`,
  () => at("/to", "is too long after from"),
);
export const DayImplausibleError = invalid(
  "DAY_IMPLAUSIBLE",
  (_path: string, day: string, first: number, last: number) =>
    `Check the year of ${day}: it must be between ${first} and ${last}.`,
  (path, _day, first, last) => at(path, `must be in the years ${first} to ${last}`),
);
