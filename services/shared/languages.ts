/** The languages of the portal, of messages and of PDFs, by their own names. Each has a file in every `locales/` folder. */
export const LANGUAGES = {
  en: "English",
  de: "Deutsch",
  uk: "Українська",
} as const;

export type Language = keyof typeof LANGUAGES;

export const LANGUAGE_CODES = Object.keys(LANGUAGES) as [Language, ...Language[]];

/** `de-AT` is `de`. */
export const findLanguage = (locale: string | undefined): Language | undefined =>
  LANGUAGE_CODES.find((code) => code === locale?.split("-")[0]?.toLowerCase());
