/** What is printed on a provider's statement. */
import type { Language } from "#shared/languages";
import { type Messages, messages } from "#shared/messages";

export type Words = Messages["earnings"] & {
  /** For numbers and dates (BCP 47). */
  locale: string;
  states: Messages["earnings/states"];
};

export function earningsWords(language: Language): Words {
  const all = messages(language);
  return { ...all.earnings, locale: all.formats.locale, states: all["earnings/states"] };
}
