/** What is printed on a statement of account. Pure. */
import type { Language } from "../invoicing/model.ts";
import type { LineKind } from "./statement.ts";

export interface Words {
  /** The locale for numbers and dates (BCP 47). */
  locale: string;
  title: string;
  span: (from: string | null, to: string) => string;
  columns: readonly [day: string, what: string, amount: string, balance: string];
  broughtForward: string;
  owed: string;
  credit: string;
  settled: string;
  kinds: Readonly<Record<LineKind, string>>;
}

export const WORDS: Readonly<Record<Language, Words>> = {
  en: {
    locale: "en-GB",
    title: "Statement of account",
    span: (from, to) => (from === null ? `Until ${to}` : `${from} to ${to}`),
    columns: ["Date", "Description", "Amount", "Balance"],
    broughtForward: "Brought forward",
    owed: "To be paid",
    credit: "In your favour",
    settled: "Nothing to pay",
    kinds: {
      invoice: "Invoice",
      credit_note: "Credit note",
      payment: "Payment",
      refund: "Refund",
      repayment: "Credit paid back",
      return: "Returned payment",
      opening: "Opening balance",
      write_off: "Written off",
      job: "Job",
      correction: "Correction",
    },
  },
  de: {
    locale: "de-DE",
    title: "Kontoauszug",
    span: (from, to) => (from === null ? `Bis ${to}` : `${from} bis ${to}`),
    columns: ["Datum", "Vorgang", "Betrag", "Saldo"],
    broughtForward: "Übertrag",
    owed: "Zu zahlen",
    credit: "Ihr Guthaben",
    settled: "Ausgeglichen",
    kinds: {
      invoice: "Rechnung",
      credit_note: "Rechnungskorrektur",
      payment: "Zahlung",
      refund: "Erstattung",
      repayment: "Auszahlung von Guthaben",
      return: "Rückbuchung",
      opening: "Anfangssaldo",
      write_off: "Ausbuchung",
      job: "Auftrag",
      correction: "Korrektur",
    },
  },
  uk: {
    locale: "uk-UA",
    title: "Виписка з особового рахунку",
    span: (from, to) => (from === null ? `До ${to}` : `З ${from} до ${to}`),
    columns: ["Дата", "Операція", "Сума", "Сальдо"],
    broughtForward: "Сальдо на початок періоду",
    owed: "До сплати",
    credit: "Переплата",
    settled: "Заборгованості немає",
    kinds: {
      invoice: "Рахунок",
      credit_note: "Коригування рахунку",
      payment: "Оплата",
      refund: "Повернення коштів",
      repayment: "Повернення переплати",
      return: "Відкликаний платіж",
      opening: "Початкове сальдо",
      write_off: "Списання боргу",
      job: "Замовлення",
      correction: "Виправлення",
    },
  },
};
