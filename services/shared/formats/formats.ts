/** The text formats that the application adds to those of the backbone. */

import { checkNotBlank, checkSingleLine, normalizeLine } from "#backbone/basics";
import { defineFormats } from "#backbone/contracts";
import { countryFault } from "./country.ts";
import { currencyFault } from "./currency.ts";
import { canonicalEmail, emailFault } from "./email.ts";
import { canonicalLocale, localeFault } from "./locale.ts";
import { normalisePassword } from "./password.ts";
import { canonicalTimeZone, timeZoneFault } from "./time-zone.ts";

const BASE64 = /^[\w+/-]+={0,2}$/;
const FILE_SEPARATOR = /[/\\]/;

defineFormats({
  line: { fault: checkSingleLine, canonical: normalizeLine },
  /** Lines without empty ones. */
  "postal-address": {
    fault: (text) => checkSingleLine(text.replace(/\r?\n/g, " ")),
    canonical: (text) =>
      text.split(/\r?\n/).map(normalizeLine).filter(Boolean).join("\n"),
  },
  /** Search text. */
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
  email: { fault: emailFault, canonical: canonicalEmail },
  "time-zone": { fault: timeZoneFault, canonical: canonicalTimeZone },
  locale: { fault: localeFault, canonical: canonicalLocale },
  /** A new password. Its normalised form is measured and hashed. */
  password: { fault: () => undefined, canonical: normalisePassword },
  country: { fault: countryFault },
  currency: { fault: currencyFault },
  /** Accepts base64 and base64url, and stores the latter without padding (RFC 8291). */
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
