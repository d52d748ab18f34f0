/** Keeps track of the language in which the user reads the portal. */
import { findLanguage, type Language } from "#shared/languages";

export { LANGUAGES, type Language } from "#shared/languages";

const STORAGE_KEY = "residents.locale";

let chosenLocale =
  localStorage.getItem(STORAGE_KEY) ?? navigator.languages.find(findLanguage) ?? "en";

export const language = (): Language => findLanguage(chosenLocale) ?? "en";

/**
 * Returns the locale for formatting numbers. It is the user's language, with a region (`de-CH`) if the chosen locale or
 * the browser names one for that language.
 */
export const locale = (): string =>
  [chosenLocale, ...navigator.languages].find((tag) =>
    tag.startsWith(`${language()}-`),
  ) ?? language();

/** Returns the locale for dates and times. English ones are written as in notifications: "9 Jan 2027, 15:00". */
export const dateLocale = (): string => (language() === "en" ? "en-GB" : locale());

/**
 * Stores the new locale and fires `languagechange`, which makes the app render again. Views should call `setLocale`
 * instead, which loads the translations first.
 */
export function applyLocale(newLocale: string): void {
  if (newLocale === chosenLocale) return;
  chosenLocale = newLocale;
  localStorage.setItem(STORAGE_KEY, newLocale);
  dispatchEvent(new Event("languagechange"));
}
