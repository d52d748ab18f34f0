/**
 * Validates language tags. Any well-formed BCP 47 tag is accepted, because the message templates fall back to a
 * language that they support.
 */

/**
 * Returns the canonical spelling of a language tag, such as `de-AT` for `DE-at`. An invalid tag is returned unchanged.
 */
export function canonicalLocale(tag: string): string {
  try {
    return Intl.getCanonicalLocales(tag.trim())[0] ?? tag;
  } catch {
    return tag;
  }
}

export function findLocaleProblem(tag: string): string | undefined {
  try {
    return Intl.getCanonicalLocales(tag).length === 1
      ? undefined
      : INVALID_LOCALE_MESSAGE;
  } catch {
    return INVALID_LOCALE_MESSAGE;
  }
}

const INVALID_LOCALE_MESSAGE =
  "must be a language tag (BCP 47), such as en, de-AT or zh-Hant-TW";
