/**
 * Defines findings. A finding is an error or a note that an import reports about a cell, a line or a file. It has an
 * English message, and a code for applications and translations.
 */
import { checkSingleLine } from "#backbone/basics";
import type { FindingCode } from "./finding-codes.ts";
import type { LeftOut } from "./schemas.ts";

export interface Finding {
  code: FindingCode;
  message: string;
  /** The values for the placeholders in a translation of the message. */
  values?: Record<string, string | number | boolean | string[]>;
}

export const createFinding = (
  code: FindingCode,
  message: string,
  values?: Finding["values"],
): Finding => ({ code, message, ...(values && { values }) });

export const CELL_IS_DATE = createFinding(
  "CELL_IS_DATE",
  "was turned into a date by the spreadsheet program; format it as text and type it again",
);

export const CELL_IS_NUMBER = createFinding(
  "CELL_IS_NUMBER",
  "was turned into a number by the spreadsheet program; format it as text and type it again",
);

export const toLeftOut = (
  path: string,
  { message, ...codeAndValues }: Finding,
): LeftOut => ({
  path,
  reason: message,
  ...codeAndValues,
});

/**
 * Returns the error for a row that names a unit which has been removed from the building.
 * @param lastDays the last day of each removed unit with that name, or null if no last day was entered
 */
export function explainRemovedUnit(
  lastDays: readonly (string | null | undefined)[],
): Finding {
  const lastDay = lastDays.filter(Boolean).sort().at(-1);
  return lastDay
    ? createFinding("UNIT_UNKNOWN", `names a unit whose last day was ${lastDay}`, {
        lastDay,
      })
    : createFinding("UNIT_UNKNOWN", "names a unit that was removed without a last day");
}

/** Returns an error unless the text is a single line of visible characters. */
export function findTextProblem(text: string): Finding | undefined {
  const message = checkSingleLine(text);
  return message ? createFinding("TEXT_INVALID", message) : undefined;
}
