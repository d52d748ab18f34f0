/**
 * Registers the string formats that the application's schemas can use in addition to the library's formats. For each
 * format, `fault` returns an error text for an invalid string, and `canonical` normalises the string.
 */

import { checkNotBlank, checkSingleLine, normalizeLine } from "#backbone/basics";
import { defineFormats } from "#backbone/contracts";
import { findCountryProblem } from "./country.ts";
import { findCurrencyProblem } from "./currency.ts";
import { canonicalEmail, findEmailProblem } from "./email.ts";
import { canonicalLocale, findLocaleProblem } from "./locale.ts";
import { normalisePassword } from "./password.ts";
import { canonicalTimeZone, findTimeZoneProblem } from "./time-zone.ts";

const BASE64 = /^[\w+/-]+={0,2}$/;
const FILE_SEPARATOR = /[/\\]/;

defineFormats({
  line: { fault: checkSingleLine, canonical: normalizeLine },
  /** An address of one or more lines. Its canonical form has no empty lines. */
  "postal-address": {
    fault: (text) => checkSingleLine(text.replace(/\r?\n/g, " ")),
    canonical: (text) =>
      text.split(/\r?\n/).map(normalizeLine).filter(Boolean).join("\n"),
  },
  /** The text of a search, which must not be blank. */
  query: { fault: checkNotBlank },
  "file-name": {
    fault: (name) =>
      checkSingleLine(name) ??
      (FILE_SEPARATOR.test(name) ? "must be a file name without / and \\" : undefined) ??
      (/^\.{1,2}$/.test(name)
        ? "must be the name of a file, not of a folder"
        : undefined),
    canonical: normalizeLine,
  },
  email: { fault: findEmailProblem, canonical: canonicalEmail },
  "time-zone": { fault: findTimeZoneProblem, canonical: canonicalTimeZone },
  locale: { fault: findLocaleProblem, canonical: canonicalLocale },
  /** A new password. Any string is accepted here, but it is normalised before its length is checked and it is hashed. */
  password: { fault: () => undefined, canonical: normalisePassword },
  country: { fault: findCountryProblem },
  currency: { fault: findCurrencyProblem },
  /** Accepts base64 and base64url, and converts both to base64url without padding, as Web Push (RFC 8291) uses it. */
  base64url: {
    fault: (text) => (BASE64.test(text) ? undefined : "must be base64url or base64"),
    canonical: (text) =>
      BASE64.test(text)
        ? text
            .replaceAll("+", "-")
            .replaceAll("/", "_")
            .replace(/={1,2}$/, "")
        : text,
  },
});
