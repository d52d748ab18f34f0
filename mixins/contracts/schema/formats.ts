/**
 * The text formats of schemas. Each has its own error message, because clients can't read a regular expression. If a
 * value can be written in several ways, its format defines one canonical form. Every input is converted to it before it
 * is validated, stored or compared.
 */
import Format from "typebox/format";
import { canonicalIds } from "../../util/values/ids.ts";
import { textFault } from "../../util/values/text.ts";

export interface TextFormat {
  /**
   * Returns the rest of a sentence that begins with the field's name, or undefined if the text is valid. Expects the
   * canonical form.
   */
  fault(text: string): string | undefined;
  canonical?(text: string): string;
}

/** A format that TypeBox provides, with our message. */
const known = (
  format: string,
  sentence: string,
  isReal: (text: string) => boolean = () => true,
): TextFormat => {
  const fits = Format.Get(format) as (text: string) => boolean;
  return { fault: (text) => (fits(text) && isReal(text) ? undefined : sentence) };
};

const formats: Record<string, TextFormat> = {};
export const FORMATS: Readonly<typeof formats> = formats;

/** Adds formats by name, for the whole process. Call it before a schema with one of them is used. */
export function defineFormats(added: Readonly<Record<string, TextFormat>>): void {
  for (const [name, format] of Object.entries(added)) {
    formats[name] = format;
    Format.Set(name, (text) => format.fault(text) === undefined);
  }
}

defineFormats({
  uuid: {
    ...known("uuid", "must be a UUID, such as 01932b6e-7c00-7000-8000-000000000001"),
    canonical: canonicalIds,
  },
  "date-time": known(
    "date-time",
    "must be a date and time with an offset, such as 2026-01-31T18:00:00Z",
    // RFC 3339 permits leap seconds, but JavaScript does not.
    (text) => !Number.isNaN(Date.parse(text)),
  ),
  date: known("date", "must be a date, such as 2026-01-31"),
  /** Free text that may contain UUIDs, such as correlation ids and ids of dead letters. */
  reference: { fault: () => undefined, canonical: canonicalIds },
  text: { fault: textFault },
});
