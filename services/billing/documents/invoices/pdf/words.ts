/** The translated texts that are printed on an invoice. */
import type { Language } from "#shared/languages";
import { type Messages, messages } from "#shared/messages";

export type Words = Messages["invoice"] & {
  /** The locale for formatting numbers and dates (BCP 47). */
  locale: string;
  untaxed: Messages["invoice/untaxed"];
};

export function invoiceWords(language: Language): Words {
  const catalog = messages(language);
  return {
    ...catalog.invoice,
    locale: catalog.formats.locale,
    untaxed: catalog["invoice/untaxed"],
  };
}
