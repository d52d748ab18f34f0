/** The translated texts that are printed on a statement of account. */
import type { Language } from "#shared/languages";
import { type Messages, messages } from "#shared/messages";

type Words = Messages["statement"] & {
  /** The locale for formatting numbers and dates (BCP 47). */
  locale: string;
  kinds: Messages["statement/kinds"];
};

export function statementWords(language: Language): Words {
  const catalog = messages(language);
  return {
    ...catalog.statement,
    locale: catalog.formats.locale,
    kinds: catalog["statement/kinds"],
  };
}
