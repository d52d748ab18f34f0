import { words } from "../../language/language.ts";

export const t = words({
  importBalances: [
    "Import opening balances",
    "Anfangssalden importieren",
    "Імпортувати початкові сальдо",
  ],
  balancesHelp: [
    "One line for each flat with its balance, or with debt and credit. Add the name for a former owner. To correct a mistake, import the corrected file.",
    "Eine Zeile je Wohnung mit dem Saldo oder mit Rückstand und Guthaben. Bei früheren Eigentümern geben Sie den Namen an. Zum Berichtigen importieren Sie die korrigierte Datei.",
    "Один рядок на квартиру із сальдо або з боргом і переплатою. Для колишнього власника вкажіть ім’я. Щоб виправити помилку, імпортуйте виправлений файл.",
  ],
  day: ["At the start of", "Zu Beginn des", "На початок дня"],
  positive: [
    "A balance without a minus is",
    "Ein Saldo ohne Minus ist",
    "Сальдо без мінуса — це",
  ],
  sums: [
    (day: string, debt: string, credit: string) =>
      `On ${day}, the payers owe ${debt} and have ${credit} of credit.`,
    (day, debt, credit) =>
      `Am ${day} schulden die Zahler ${debt} und haben ${credit} Guthaben.`,
    (day, debt, credit) =>
      `На ${day} борг платників становить ${debt}, переплата — ${credit}.`,
  ],
  replaces: [
    (n: number) => `Opening balances that this replaces: ${n}.`,
    (n) => `Anfangssalden, die dadurch ersetzt werden: ${n}.`,
    (n) => `Початкових сальдо, які буде замінено: ${n}.`,
  ],
  bookBalances: ["Book the balances", "Salden buchen", "Провести сальдо"],
  importAmounts: [
    "Import each flat's amount",
    "Beträge je Wohnung importieren",
    "Імпортувати суми для квартир",
  ],
  amountsHelp: [
    "One line for each flat with its amount. A blank amount means the plan's, and 0 means no charge. Issued invoices do not change.",
    "Eine Zeile je Wohnung mit ihrem Betrag. Ohne Betrag gilt der des Plans, bei 0 wird nichts berechnet. Ausgestellte Rechnungen ändern sich nicht.",
    "Один рядок на квартиру з її сумою. Без суми діє сума плану, 0 означає без нарахування. Виставлені рахунки не змінюються.",
  ],
  firstPeriod: ["Valid from", "Gültig ab", "Діє з"],
  total: [
    (sum: string) => `All flats together then pay ${sum}.`,
    (sum) => `Alle Wohnungen zusammen zahlen dann ${sum}.`,
    (sum) => `Усі квартири разом сплачуватимуть ${sum}.`,
  ],
  unlisted: [
    (n: number) => `Flats that are not in the file, and keep their amount: ${n}.`,
    (n) => `Wohnungen, die in der Datei fehlen und ihren Betrag behalten: ${n}.`,
    (n) => `Квартир, яких немає у файлі та чия сума не зміниться: ${n}.`,
  ],
  unchanged: [
    (n: number) => `Unchanged: ${n}.`,
    (n) => `Unverändert: ${n}.`,
    (n) => `Без змін: ${n}.`,
  ],
  ownAmounts: [
    "unless a flat has its own amount",
    "sofern die Wohnung keinen eigenen Betrag hat",
    "якщо квартира не має власної суми",
  ],
  before: ["Before", "Bisher", "Було"],
  after: ["New", "Neu", "Стане"],
  saveAmounts: ["Save the amounts", "Beträge speichern", "Зберегти суми"],
  imported: [
    "The file was imported.",
    "Die Datei wurde importiert.",
    "Файл імпортовано.",
  ],
});

export const columns = words({
  unit: ["Flat", "Wohnung", "Квартира"],
  name: ["Name", "Name", "Ім’я"],
  amount: ["Balance", "Saldo", "Сальдо"],
  direction: ["Debt or credit", "Soll oder Haben", "Борг чи переплата"],
  debt: ["Debt", "Rückstand", "Борг"],
  credit: ["Credit", "Guthaben", "Переплата"],
});
