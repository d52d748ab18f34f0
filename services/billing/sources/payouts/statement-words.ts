/** The translated texts of a service provider's earnings statement. */
import type { Language } from "#shared/languages";
import { type Messages, messages } from "#shared/messages";

export type StatementTexts = Messages["earnings"] & {
  /** The locale for formatting numbers and dates, as a BCP 47 tag. */
  locale: string;
  states: Messages["earnings/states"];
};

export function getStatementTexts(language: Language): StatementTexts {
  const catalog = messages(language);
  return {
    ...catalog.earnings,
    locale: catalog.formats.locale,
    states: catalog["earnings/states"],
  };
}
