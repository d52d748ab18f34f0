/** The reader's language, and texts in it. */
export const LANGUAGES = { en: "English", de: "Deutsch", uk: "Українська" } as const;
export type Language = keyof typeof LANGUAGES;

const KEY = "residents.locale";
const ORDER = Object.keys(LANGUAGES) as Language[];
const languageOf = (locale: string): Language | undefined =>
  ORDER.find((one) => one === locale.split("-")[0]);

let chosen = localStorage.getItem(KEY) ?? navigator.languages.find(languageOf) ?? "en";

export const language = (): Language => languageOf(chosen) ?? "en";

/** For dates and numbers: the language, with the browser's region if it has one for it. */
export const locale = (): string =>
  [chosen, ...navigator.languages].find((one) => one.startsWith(`${language()}-`)) ??
  language();

/** The app listens for `languagechange`, and draws everything again. */
export function setLocale(next: string): void {
  if (next === chosen) return;
  chosen = next;
  localStorage.setItem(KEY, next);
  dispatchEvent(new Event("languagechange"));
}

// biome-ignore lint/suspicious/noExplicitAny: the English function declares the parameters of all three
type Text = string | ((...values: any[]) => string);
type Table = Record<string, readonly [Text, Text, Text]>;
type Texts<T extends Table> = {
  readonly [K in keyof T]: T[K][0] extends string ? string : T[K][0];
};

/** Each entry is [English, German, Ukrainian]: texts, or functions that make one. The result follows the language. */
export function words<T extends Table>(table: T): Texts<T> {
  const texts = {} as Texts<T>;
  for (const [name, three] of Object.entries(table))
    Object.defineProperty(texts, name, {
      enumerable: true,
      get: () => three[ORDER.indexOf(language())],
    });
  return texts;
}

/** `count(2, { one: "заявка", few: "заявки", other: "заявок" })` is "2 заявки". */
export function count(
  amount: number,
  forms: Partial<Record<Intl.LDMLPluralRule, string>> & { other: string },
): string {
  const form = forms[new Intl.PluralRules(language()).select(amount)] ?? forms.other;
  return `${amount.toLocaleString(locale())} ${form}`;
}
