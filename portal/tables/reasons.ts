import type { FindingCode } from "#shared/tables/finding-codes";
import { formatDay } from "../language/format.ts";
import { texts } from "../language/texts.ts";
import type { Coded } from "./reading.ts";
import { t } from "./words.ts";

type Text = string | ((values: never) => string);
const reasons: Partial<Record<string, Text>> = texts("tables/reasons") satisfies Record<
  FindingCode,
  Text
>;

/** @returns undefined for an error without a code, such as one of a parameter */
export function translateReason({ code = "", values }: Coded): string | undefined {
  if (code === "UNIT_UNKNOWN" && values?.lastDay)
    return t.unitEnded({ day: formatDay(String(values.lastDay)) });
  const text = reasons[code];
  return typeof text === "function" ? text(values as never) : text;
}
