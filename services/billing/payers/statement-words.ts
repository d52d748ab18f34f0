/** What is printed on a statement of account. */
import type { Language } from "#shared/languages";
import { type Messages, messages } from "#shared/messages";

type Words = Messages["statement"] & {
  /** For numbers and dates (BCP 47). */
  locale: string;
  kinds: Messages["statement/kinds"];
};

export function statementWords(language: Language): Words {
  const all = messages(language);
  return { ...all.statement, locale: all.formats.locale, kinds: all["statement/kinds"] };
}
