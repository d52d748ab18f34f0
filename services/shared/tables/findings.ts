/** What an import says about a cell, a line or a file: an English sentence, and a code for programs and translations. */
import { checkSingleLine } from "#backbone/basics";
import type { FindingCode } from "./finding-codes.ts";
import type { LeftOut } from "./schemas.ts";

export interface Finding {
  code: FindingCode;
  message: string;
  /** What a translation needs. */
  values?: Record<string, string | number | string[]>;
}

export const finding = (
  code: FindingCode,
  message: string,
  values?: Finding["values"],
): Finding => ({ code, message, ...(values && { values }) });

export const toLeftOut = (path: string, { message, ...coded }: Finding): LeftOut => ({
  path,
  reason: message,
  ...coded,
});

/** @param lastDays those of the removed units that have the name; null if none was entered */
export function explainRemovedUnit(
  lastDays: readonly (string | null | undefined)[],
): Finding {
  const lastDay = lastDays.filter(Boolean).sort().at(-1);
  return lastDay
    ? finding("UNIT_UNKNOWN", `names a unit whose last day was ${lastDay}`, { lastDay })
    : finding("UNIT_UNKNOWN", "names a unit that was removed without a last day");
}

/** @returns undefined for one line of visible text */
export function findTextFault(text: string): Finding | undefined {
  const message = checkSingleLine(text);
  return message ? finding("TEXT_INVALID", message) : undefined;
}
