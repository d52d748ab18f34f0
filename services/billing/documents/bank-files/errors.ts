import { conflict, excerpt, invalid, tooLarge } from "#backbone/basics";
import type { Finding } from "#shared/tables/findings";

/**
 * The number of characters after which the description of a fault is cut, because it may quote long text from the file.
 */
const MAX_FAULT_LENGTH = 650;
export const MAX_FILE_NAME_LENGTH = 100;

/** Thrown if a file can't be read as a bank statement. `line` is the one-based line number in the file. */
export const StatementInvalidError = invalid(
  "STATEMENT_INVALID",
  (line: number, fault: string, _finding: Omit<Finding, "message">) =>
    `The file is no bank statement that can be read. Line ${line}: ${excerpt(fault, MAX_FAULT_LENGTH)}`,
  (line, fault, finding) => ({
    errors: [
      {
        ...finding,
        path: `/lines/${line}`,
        message: excerpt(fault, MAX_FAULT_LENGTH),
      },
    ],
  }),
);

/**
 * Rejects a bank file because of a fault in the given line.
 * @param file the file's name, if the file is part of an archive
 * @throws StatementInvalidError
 */
export function throwInvalidFile(
  file: string | undefined,
  line: number,
  fault: string,
  code: Finding["code"] = "BANK_FILE_INVALID",
): never {
  const prefix = file === undefined ? "" : `(in ${excerpt(file, MAX_FILE_NAME_LENGTH)}) `;
  throw new StatementInvalidError(line, prefix + fault, { code });
}

export const StatementTooLargeError = tooLarge(
  "STATEMENT_TOO_LARGE",
  (limit: string) =>
    `The file has more than ${limit}, which is the limit. Nothing was imported.`,
);
export const OtherAccountError = invalid(
  "STATEMENT_OTHER_ACCOUNT",
  (statementAccount: string, expected: string) =>
    `The statement is one of the account ${statementAccount}; the building's is ${expected}. Nothing was imported.`,
);
/**
 * Thrown if a day of the file was already imported from a file of another format. The formats describe a payment
 * differently, so duplicates can't be detected across them.
 */
export const OtherFormError = conflict(
  "STATEMENT_OTHER_FORM",
  (day: string) =>
    `What came on ${day} was imported from a file of another form (CAMT, MT940, or a table with other columns), and would be booked twice. Go on with that form, export the days after it, or withdraw that file. Nothing was imported.`,
);
export const StatementWithdrawnError = conflict(
  "STATEMENT_WITHDRAWN",
  "The statement is withdrawn already.",
);
export const WithdrawalRunningError = conflict(
  "STATEMENT_BEING_WITHDRAWN",
  "The entries of a withdrawn statement are still being undone. Try again in a moment.",
);
export const OtherCurrencyError = invalid(
  "CURRENCY_MISMATCH",
  (transferCurrency: string, expected: string) =>
    `The money has come in ${transferCurrency}; the invoice is in ${expected}. Nothing was changed.`,
);
export const IbanMissingError = conflict(
  "BILLING_IBAN_MISSING",
  "The building has no IBAN, so nobody knows whose statement this is. Set it in the billing settings.",
);
export const TransferSettledError = conflict(
  "TRANSFER_SETTLED",
  (status: string) =>
    `The transfer is ${status} already; only an open one waits for a decision.`,
);
export const BookedElsewhereError = conflict(
  "TRANSFER_BOOKED_ELSEWHERE",
  (buildingName: string) =>
    `${buildingName} has the same bank account, and has booked this money. Nothing was changed.`,
  (buildingName) => ({ buildingName }),
);
export const TransferOpenError = conflict(
  "TRANSFER_OPEN",
  "Nothing was decided about this transfer yet: there is nothing to take back.",
);
export const TransferAmountError = invalid(
  "TRANSFER_AMOUNT",
  (fault: string) => `This does not fit the transfer: ${fault}. Nothing was changed.`,
);
export const FirstDayTooLateError = conflict(
  "BANK_FIRST_DAY_TOO_LATE",
  (day: string) =>
    `Entries are booked from ${day} on, and would count twice. Give the balance of that day or an earlier one, or withdraw their statements.`,
);
