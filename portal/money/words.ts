import { words } from "../language/language.ts";

export const tabs = words({
  month: ["Overview", "Überblick", "Огляд"],
  fees: ["Fees", "Hausgeld", "Внески"],
  bank: ["Statements", "Bankauszüge", "Виписки"],
  transfers: ["Transfers", "Überweisungen", "Перекази"],
  payers: ["Payers", "Zahler", "Платники"],
  books: ["Closing", "Abschluss", "Закриття"],
  settings: ["Settings", "Einstellungen", "Налаштування"],
});

/** In the order of the month. */
export const steps = words({
  fees: ["Charge the fees", "Hausgeld berechnen", "Нарахувати внески"],
  bank: [
    "Upload the bank statement",
    "Bankauszug hochladen",
    "Завантажити банківську виписку",
  ],
  transfers: ["Match the transfers", "Überweisungen zuordnen", "Розподілити перекази"],
  payers: ["See who owes", "Rückstände prüfen", "Переглянути боржників"],
  books: ["Close the month", "Monat abschließen", "Закрити місяць"],
});

export const t = words({
  money: ["Money", "Finanzen", "Фінанси"],
  toSettings: [
    "Complete the settings",
    "Einstellungen ergänzen",
    "Доповнити налаштування",
  ],
  missing: [
    (names: string) => `Invoices still lack: ${names}.`,
    (names) => `Für Rechnungen fehlt noch: ${names}.`,
    (names) => `Для рахунків ще бракує: ${names}.`,
  ],
  needsCurrency: [
    "The building has no currency yet.",
    "Das Haus hat noch keine Währung.",
    "Для будинку ще не вказано валюту.",
  ],
  toDo: ["To do", "Zu erledigen", "Потребує уваги"],
  unknown: [
    "Could not be loaded.",
    "Konnte nicht geladen werden.",
    "Не вдалося завантажити.",
  ],
  drafts: [
    (n: number) => `Drafts to issue: ${n}`,
    (n) => `Auszustellende Entwürfe: ${n}`,
    (n) => `Чернеток до виставлення: ${n}`,
  ],
  lastCharged: [
    (period: string) => `Last charged: ${period}`,
    (period) => `Zuletzt berechnet: ${period}`,
    (period) => `Останнє нарахування: ${period}`,
  ],
  neverCharged: [
    "No fees were charged yet.",
    "Bisher wurde kein Hausgeld berechnet.",
    "Внески ще не нараховувалися.",
  ],
  lastRead: [
    (day: string) => `Last uploaded on ${day}`,
    (day) => `Zuletzt hochgeladen am ${day}`,
    (day) => `Востаннє завантажено ${day}`,
  ],
  neverRead: [
    "No statement was uploaded yet.",
    "Bisher wurde kein Auszug hochgeladen.",
    "Виписки ще не завантажувалися.",
  ],
  waiting: [
    (n: string) => `Waiting for your decision: ${n}`,
    (n) => `Warten auf Ihre Entscheidung: ${n}`,
    (n) => `Чекають на ваше рішення: ${n}`,
  ],
  noneWaits: [
    "No transfer waits for a decision.",
    "Keine Überweisung wartet auf eine Entscheidung.",
    "Жоден переказ не чекає на рішення.",
  ],
  overdue: [
    (sum: string) => `${sum} is overdue.`,
    (sum) => `${sum} sind überfällig.`,
    (sum) => `Прострочено ${sum}.`,
  ],
  noneOverdue: ["Nothing is overdue.", "Nichts ist überfällig.", "Прострочень немає."],
  noReminders: [
    "Reminders are switched off.",
    "Mahnungen sind ausgeschaltet.",
    "Нагадування вимкнено.",
  ],
  closedUntil: [
    (day: string) => `Closed until ${day}`,
    (day) => `Abgeschlossen bis ${day}`,
    (day) => `Закрито до ${day}`,
  ],
  neverClosed: [
    "No month was closed yet.",
    "Bisher wurde kein Monat abgeschlossen.",
    "Жодного місяця ще не закрито.",
  ],
  choose: ["Please choose", "Bitte wählen", "Оберіть"],
});
