import { conflict, failure } from "#backbone/basics";

export const NothingToPayOutError = conflict(
  "NOTHING_TO_PAY_OUT",
  (withoutAccount: number) =>
    withoutAccount === 0
      ? "No provider is owed anything at the moment: a job is paid out two days after its end."
      : `Nobody can be paid: ${withoutAccount} provider(s) who are owed money have not said to which account.`,
);
export const HouseAccountMissingError = conflict(
  "HOUSE_ACCOUNT_MISSING",
  "The building has no account to pay from: set the IBAN in its billing settings.",
);
export const NoBankPayoutsError = conflict(
  "PAYOUT_WITHOUT_BANK",
  "This run pays everybody through the payment provider, so there is no file for the bank.",
);
export const PayoutRunBusyError = conflict(
  "PAYOUT_RUN_BUSY",
  "Somebody else pays out these jobs at this moment. Look at the building's payout runs.",
  { retryAfter: 1 },
);
export const PayoutChangedError = conflict(
  "PAYOUT_CHANGED",
  "What is due has changed since the preview, so nothing was paid. Load the payout preview again.",
);
export const DebtTooLowError = conflict(
  "PROVIDER_DEBT_TOO_LOW",
  (overpaid: number) => `The provider owes only ${overpaid} for this job.`,
);
export const PayoutPendingError = conflict(
  "PAYOUT_PENDING",
  "The payment provider has not confirmed this job's payout yet. If the payout fails, the provider owes nothing.",
);
export const NotPayableByBankError = conflict(
  "NOT_PAYABLE_BY_BANK",
  "bankJobIds may only name jobs that have canPayByBank in the payout preview: the job is unpaid, the payment provider has rejected its transfer, and its provider has entered a bank account.",
);
export const NotSepaError = conflict("PAYOUT_NOT_SEPA", (currency: string) =>
  currency === "EUR"
    ? "All accounts of this run are outside the EEA, so there is no SEPA file: pay them by hand."
    : `Credit transfers of SEPA are in EUR, not in ${currency}: take the list as CSV.`,
);
/**
 * Thrown while an earlier payment for the same quote is still being cancelled. It makes the background job that
 * requests the new payment try again later.
 */
export class PaymentEndingError extends failure("PAYMENT_ENDING") {}
