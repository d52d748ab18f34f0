/** Languages are any well-formed BCP 47 tags; templates fall back to the languages they support. */

/** `DE-at` -> `de-AT`. Invalid tags are returned unchanged. */
export function canonicalLocale(tag: string): string {
  try {
    return Intl.getCanonicalLocales(tag.trim())[0] ?? tag;
  } catch {
    return tag;
  }
}

export function localeFault(tag: string): string | undefined {
  try {
    return Intl.getCanonicalLocales(tag).length === 1 ? undefined : SENTENCE;
  } catch {
    return SENTENCE;
  }
}

const SENTENCE = "must be a language tag (BCP 47), such as en, de-AT or zh-Hant-TW";
