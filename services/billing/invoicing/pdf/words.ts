/** What is printed on an invoice, in the building's language. Pure. */
import type { Language } from "../model.ts";
import type { TaxCategory } from "../tax.ts";

export interface Words {
  /** The locale for numbers and dates (BCP 47). */
  locale: string;
  invoice: string;
  creditNote: string;
  number: string;
  date: string;
  due: string;
  period: string;
  taxId: string;
  corrects: string;
  text: string;
  quantity: string;
  unitPrice: string;
  taxRate: string;
  amount: string;
  net: string;
  tax: (rate: string) => string;
  total: string;
  paid: (amount: string) => string;
  transfer: (amount: string, due: string) => string;
  /** The part that is paid already. */
  settled: (amount: string) => string;
  previousBalance: (amount: string) => string;
  notIncluded: string;
  previousCredit: (amount: string) => string;
  /** Beside the QR code. */
  scan: string;
  /** The line text of a credit note for a fee that went to the wrong payer. */
  otherDays: (fee: string) => string;
  iban: string;
  reference: string;
  page: (page: number, pages: number) => string;
  /** The line text of a credit note for a refund. */
  refund: string;
  /** The placeholder for a deleted user's name. */
  formerResident: string;
  formerProvider: string;
  reminderFee: (level: number, invoice: string) => string;
  /** The line text for the retained part of a cancelled job's price. */
  cancellationFee: (work: string) => string;
  /** The note on an invoice that the building issues on behalf of a service provider. */
  onBehalf: (house: string, provider: string) => string;
  /** The legally required reason why a category carries no tax. */
  untaxed: Readonly<Record<Exclude<TaxCategory, "S">, string>>;
}

export const WORDS: Readonly<Record<Language, Words>> = {
  en: {
    locale: "en-GB",
    invoice: "Invoice",
    creditNote: "Credit note",
    number: "Number",
    date: "Date",
    due: "Due",
    period: "Period",
    taxId: "Tax id",
    corrects: "Corrects invoice",
    text: "Description",
    quantity: "Quantity",
    unitPrice: "Price",
    taxRate: "Tax",
    amount: "Amount",
    net: "Net",
    tax: (rate) => `Tax ${rate}`,
    total: "Total",
    paid: (amount) => `Paid: ${amount}. Nothing is left to do.`,
    transfer: (amount, due) => `Please pay ${amount} by ${due}, and name the reference.`,
    iban: "IBAN",
    reference: "Reference",
    settled: (amount) => `Already paid: ${amount}.`,
    previousBalance: (amount) => `Previous balance: ${amount}.`,
    notIncluded: "It is still open, and is not included in this invoice.",
    previousCredit: (amount) => `Previous balance: ${amount} in your favour.`,
    scan: "Scan this code with your banking app to fill in the transfer.",
    otherDays: (fee) => `Cancelled, because the payer or the days have changed: ${fee}`,
    refund: "Refund",
    formerResident: "Former resident",
    formerProvider: "Former provider",
    cancellationFee: (work) => `Cancellation fee: ${work}`,
    reminderFee: (level, invoice) => `Fee for reminder ${level} of invoice ${invoice}`,
    onBehalf: (house, provider) =>
      `Issued by ${house} in the name and on behalf of ${provider}.`,
    page: (page, pages) => `Page ${page} of ${pages}`,
    untaxed: {
      Z: "Zero-rated for tax.",
      E: "Exempt from tax.",
      AE: "Reverse charge: the recipient owes the tax.",
      O: "Outside of the scope of tax.",
    },
  },
  de: {
    locale: "de-DE",
    invoice: "Rechnung",
    creditNote: "Rechnungskorrektur",
    number: "Nummer",
    date: "Datum",
    due: "Fällig",
    period: "Zeitraum",
    taxId: "Steuernummer / USt-IdNr.",
    corrects: "Zur Rechnung",
    text: "Leistung",
    quantity: "Menge",
    unitPrice: "Einzelpreis",
    taxRate: "USt.",
    amount: "Betrag",
    net: "Netto",
    tax: (rate) => `Umsatzsteuer ${rate}`,
    total: "Gesamtbetrag",
    paid: (amount) => `Bezahlt: ${amount}. Es ist nichts mehr zu tun.`,
    transfer: (amount, due) =>
      `Bitte überweisen Sie ${amount} bis ${due} und geben Sie die Referenz an.`,
    iban: "IBAN",
    reference: "Referenz",
    settled: (amount) => `Bereits bezahlt: ${amount}.`,
    previousBalance: (amount) => `Bisheriger Saldo: ${amount}.`,
    notIncluded: "Er ist noch offen und in dieser Rechnung nicht enthalten.",
    previousCredit: (amount) => `Bisheriger Saldo: ${amount} zu Ihren Gunsten.`,
    scan: "Scannen Sie diesen Code mit Ihrer Banking-App, um die Überweisung auszufüllen.",
    otherDays: (fee) =>
      `Storniert, weil sich Zahler oder Zeitraum geändert haben: ${fee}`,
    refund: "Erstattung",
    formerResident: "Ehemalige Bewohnerin oder ehemaliger Bewohner",
    formerProvider: "Ehemaliger Anbieter",
    cancellationFee: (work) => `Stornogebühr: ${work}`,
    reminderFee: (level, invoice) =>
      `Gebühr für die ${level}. Mahnung zur Rechnung ${invoice}`,
    onBehalf: (house, provider) =>
      `Ausgestellt von ${house} im Namen und für Rechnung von ${provider}.`,
    page: (page, pages) => `Seite ${page} von ${pages}`,
    untaxed: {
      Z: "Umsatzsteuersatz 0 %.",
      E: "Umsatzsteuerfrei.",
      AE: "Steuerschuldnerschaft des Leistungsempfängers.",
      O: "Nicht umsatzsteuerbar.",
    },
  },
  uk: {
    locale: "uk-UA",
    invoice: "Рахунок",
    creditNote: "Коригування рахунку",
    number: "Номер",
    date: "Дата",
    due: "Сплатити до",
    period: "Період",
    taxId: "Податковий номер",
    corrects: "До рахунку",
    text: "Послуга",
    quantity: "Кількість",
    unitPrice: "Ціна",
    taxRate: "ПДВ",
    amount: "Сума",
    net: "Без ПДВ",
    tax: (rate) => `ПДВ ${rate}`,
    total: "Разом",
    paid: (amount) => `Сплачено: ${amount}. Більше нічого робити не треба.`,
    transfer: (amount, due) =>
      `Сплатіть, будь ласка, ${amount} до ${due} і вкажіть референс.`,
    iban: "IBAN",
    reference: "Референс",
    settled: (amount) => `Уже сплачено: ${amount}.`,
    previousBalance: (amount) => `Попереднє сальдо: ${amount}.`,
    notIncluded: "Цю суму ще не сплачено, і до цього рахунку вона не входить.",
    previousCredit: (amount) => `Попереднє сальдо: ${amount} на вашу користь.`,
    scan: "Відскануйте цей код у банківському застосунку, щоб заповнити переказ.",
    otherDays: (fee) => `Скасовано через зміну платника або періоду: ${fee}`,
    refund: "Повернення коштів",
    formerResident: "Колишній мешканець",
    formerProvider: "Колишній виконавець",
    cancellationFee: (work) => `Плата за скасування: ${work}`,
    reminderFee: (level, invoice) =>
      `Плата за нагадування ${level} щодо рахунку ${invoice}`,
    onBehalf: (house, provider) =>
      `Виставлено: ${house}, від імені та за дорученням: ${provider}.`,
    page: (page, pages) => `Сторінка ${page} з ${pages}`,
    untaxed: {
      Z: "Ставка ПДВ 0 %.",
      E: "Звільнено від ПДВ.",
      AE: "Податок сплачує отримувач послуги.",
      O: "Не є об'єктом оподаткування ПДВ.",
    },
  },
};
