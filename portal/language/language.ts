/** The reader's language. */
import { findLanguage, type Language } from "#shared/languages";

export { LANGUAGES, type Language } from "#shared/languages";

const KEY = "residents.locale";

let chosen = localStorage.getItem(KEY) ?? navigator.languages.find(findLanguage) ?? "en";

export const language = (): Language => findLanguage(chosen) ?? "en";

/** For dates and numbers: the language, with the browser's region if it has one for it. */
export const locale = (): string =>
  [chosen, ...navigator.languages].find((one) => one.startsWith(`${language()}-`)) ??
  language();

/** The app listens for `languagechange`, and draws everything again. Views call `setLocale`, which loads the texts first. */
export function applyLocale(next: string): void {
  if (next === chosen) return;
  chosen = next;
  localStorage.setItem(KEY, next);
  dispatchEvent(new Event("languagechange"));
}
