/**
 * The languages of the portal, of messages and of PDFs, each with its name in that language. Every `locales/` folder
 * has one file for each language.
 */
export const LANGUAGES = {
  en: "English",
  de: "Deutsch",
  uk: "Українська",
} as const;

export type Language = keyof typeof LANGUAGES;

export const LANGUAGE_CODES = Object.keys(LANGUAGES) as [Language, ...Language[]];

/**
 * Returns the supported language of a locale, such as `de` for `de-AT`, or undefined if the language is not supported.
 */
export const findLanguage = (locale: string | undefined): Language | undefined =>
  LANGUAGE_CODES.find((code) => code === locale?.split("-")[0]?.toLowerCase());
