/**
 * The string formats that schemas can use, such as `uuid`. Each format has its own error message, because a regular
 * expression means nothing to a client. If a value can be written in several ways, the format defines a canonical form,
 * such as lower case for UUIDs. Input is converted to that form before it is validated, stored or compared.
 */
import Format from "typebox/format";
import { canonicalIds } from "../../util/values/ids.ts";
import { checkMultiline } from "../../util/values/text.ts";

export interface TextFormat {
  /**
   * Validates a string that is already in its canonical form. Returns undefined if it is valid, and otherwise a message
   * that follows the field's name, such as "must be a UUID".
   */
  fault(text: string): string | undefined;
  canonical?(text: string): string;
}

/** Returns a format that validates with one of TypeBox's built-in formats, but has our own error message. */
const wrapBuiltInFormat = (
  format: string,
  errorMessage: string,
  extraCheck: (text: string) => boolean = () => true,
): TextFormat => {
  const matchesFormat = Format.Get(format) as (text: string) => boolean;
  return {
    fault: (text) => (matchesFormat(text) && extraCheck(text) ? undefined : errorMessage),
  };
};

const formats: Record<string, TextFormat> = {};
export const FORMATS: Readonly<typeof formats> = formats;

/** Registers string formats by name, for the whole process. Call it before a schema with one of these formats is used. */
export function defineFormats(newFormats: Readonly<Record<string, TextFormat>>): void {
  for (const [name, format] of Object.entries(newFormats)) {
    formats[name] = format;
    Format.Set(name, (text) => format.fault(text) === undefined);
  }
}

defineFormats({
  uuid: {
    ...wrapBuiltInFormat(
      "uuid",
      "must be a UUID, such as 01932b6e-7c00-7000-8000-000000000001",
    ),
    canonical: canonicalIds,
  },
  "date-time": wrapBuiltInFormat(
    "date-time",
    "must be a date and time with an offset, such as 2026-01-31T18:00:00Z",
    // Rejects leap seconds, which RFC 3339 permits but JavaScript can't parse.
    (text) => !Number.isNaN(Date.parse(text)),
  ),
  date: wrapBuiltInFormat("date", "must be a date, such as 2026-01-31"),
  /** Accepts any string, such as a correlation id, and converts the UUIDs in it to lower case. */
  reference: { fault: () => undefined, canonical: canonicalIds },
  text: { fault: checkMultiline },
});
