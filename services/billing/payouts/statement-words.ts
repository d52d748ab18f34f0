/** What is printed on a provider's statement. Pure. */
import type { EarningStatus } from "./model.ts";

export type Language = "en" | "de" | "uk";

export interface Words {
  /** The locale for numbers and dates (BCP 47). */
  locale: string;
  title: string;
  span: (from: string | null, to: string) => string;
  none: string;
  day: string;
  job: string;
  status: string;
  amount: string;
  commission: string;
  net: string;
  total: string;
  states: Readonly<Record<EarningStatus, string>>;
}

export const WORDS: Readonly<Record<Language, Words>> = {
  en: {
    locale: "en-GB",
    title: "Statement of earnings",
    span: (from, to) => (from === null ? `Until ${to}` : `${from} to ${to}`),
    none: "There were no jobs in this time.",
    day: "Date",
    job: "Job",
    status: "State",
    amount: "Paid",
    commission: "Commission",
    net: "Yours",
    total: "Total",
    states: {
      held: "under way",
      payable: "to be paid out",
      stopped: "disputed",
      paid_out: "paid out",
      returned: "paid back",
    },
  },
  de: {
    locale: "de-DE",
    title: "Abrechnung der Einnahmen",
    span: (from, to) => (from === null ? `Bis ${to}` : `${from} bis ${to}`),
    none: "In dieser Zeit gab es keine Aufträge.",
    day: "Datum",
    job: "Auftrag",
    status: "Stand",
    amount: "Bezahlt",
    commission: "Provision",
    net: "Für Sie",
    total: "Summe",
    states: {
      held: "in Arbeit",
      payable: "wird ausgezahlt",
      stopped: "strittig",
      paid_out: "ausgezahlt",
      returned: "erstattet",
    },
  },
  uk: {
    locale: "uk-UA",
    title: "Звіт про заробіток",
    span: (from, to) => (from === null ? `До ${to}` : `${from} – ${to}`),
    none: "За цей час замовлень не було.",
    day: "Дата",
    job: "Замовлення",
    status: "Стан",
    amount: "Сплачено",
    commission: "Комісія",
    net: "Вам",
    total: "Разом",
    states: {
      held: "у роботі",
      payable: "до виплати",
      stopped: "оскаржено",
      paid_out: "виплачено",
      returned: "повернуто",
    },
  },
};
