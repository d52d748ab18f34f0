/**
 * Lists the reasons that the system gives for a change of status, and translates them. Documents and events store the
 * English sentence, in the same field that holds reasons typed by people. A system reason is recognised for translation
 * by its exact text, so these sentences must never change.
 */
import { typedKeys } from "#backbone/basics";
import { type Messages, messages } from "./messages.ts";

export const REASONS = {
  notPaidInTime: "It was not paid in time.",
  notPaid: "It was not paid.",
  paymentCancelled: "It was cancelled.",
  cardDeclined: "The bank has declined the card too often.",
  paymentRefused: "The bank has refused the payment.",
  amountTooSmall: "Less than {value} can't be paid through the payment provider.",
  notConfirmedInTime: "The payment could not be confirmed in time.",
  paidAfterHold: "The payment arrived after the hold had ended.",
  paidInOtherStatus: "The payment arrived when the booking was already {value}.",
  paidTooLate: "The payment arrived too late, and the hours are available again.",
  paidAlready: "The job was already paid.",
  notApproved: "It was not approved before it was due to begin.",
  noCheckIn: "Nobody checked in in time.",
  endedBeforeStart: "The booking ended before it began.",
  residencyEnded: "The residency used for the booking has ended.",
  roleEnded: "The person no longer works for the building.",
  timeDoesNotExist: "This time does not exist in the building's corrected time zone.",
  accountDeleted: "The account was deleted.",
  customerMovedOut: "The customer has moved out.",
  providerUnavailable: "The provider no longer accepts work.",
  documentExpired: "A document has expired: {value}.",
  workNotReported: "The provider has not reported that the work is done.",
  changesNotReported: "The provider has not reported that the changes are done.",
  notDecided: "Nobody decided in time.",
  jobCancelled: "The job was cancelled: {value}",
  merged: "Merged into ticket {value}.",
  mergedDuplicates: "Merged duplicates: {value}.",
  incident: "Incident: {value}",
  falseAlarm: "It was a false alarm.",
  assigneeLeft: "The assignee no longer works for the building.",
  assigneeDeleted: "The assignee has deleted the account.",
  serviceChanged: "The building's service hours or targets have changed.",
  deferralEnded: "The date until which it was deferred has been reached.",
  notReopened: "Resolved and not reopened for {value} days.",
} as const satisfies Record<keyof Messages["reasons"], string>;

export const fillReason = (
  reason: `${string}{value}${string}`,
  value: string | number,
): string => reason.split("{value}").join(String(value));

/**
 * Translates a stored reason into the locale's language if it matches one of the system's `REASONS`. Any other reason
 * is returned unchanged.
 */
export function translateReason(
  reason: string | null,
  locale: string | undefined,
): string | null {
  if (reason === null) return null;
  for (const key of typedKeys(REASONS)) {
    const [prefix = "", suffix] = REASONS[key].split("{value}");
    const isMatch =
      suffix === undefined
        ? reason === prefix
        : reason.startsWith(prefix) && reason.endsWith(suffix);
    if (!isMatch) continue;
    const message = messages(locale).reasons[key];
    const value = reason.slice(prefix.length, reason.length - (suffix ?? "").length);
    return typeof message === "string" ? message : message({ value });
  }
  return reason;
}
