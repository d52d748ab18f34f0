/** What is printed on an invoice. */
import type { Language } from "#shared/languages";
import { type Messages, messages } from "#shared/messages";

export type Words = Messages["invoice"] & {
  /** For numbers and dates (BCP 47). */
  locale: string;
  untaxed: Messages["invoice/untaxed"];
};

export function invoiceWords(language: Language): Words {
  const all = messages(language);
  return { ...all.invoice, locale: all.formats.locale, untaxed: all["invoice/untaxed"] };
}
