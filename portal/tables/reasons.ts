import type { FindingCode } from "#shared/tables/finding-codes";
import { formatDay } from "../language/format.ts";
import { texts } from "../language/texts.ts";
import type { Finding } from "./import-report.ts";
import { t } from "./words.ts";

type Text = string | ((values: never) => string);
const reasons: Partial<Record<string, Text>> = texts("tables/reasons") satisfies Record<
  FindingCode,
  Text
>;

/**
 * Returns the translated text for an error or a remark about a file. Returns undefined if it has no known code, as with
 * an invalid request parameter.
 */
export function translateReason({ code = "", values }: Finding): string | undefined {
  if (code === "UNIT_UNKNOWN" && values?.lastDay)
    return t.unitEnded({ day: formatDay(String(values.lastDay)) });
  const text = reasons[code];
  const day = values?.lastDay && formatDay(String(values.lastDay));
  return typeof text === "function"
    ? text({ ...values, ...(day ? { day } : {}) } as never)
    : text;
}
