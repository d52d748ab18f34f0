import { words } from "../../language/language.ts";

export const t = words({
  none: [
    "Your paid jobs will appear here.",
    "Hier erscheinen Ihre bezahlten Aufträge.",
    "Тут з’являться ваші оплачені замовлення.",
  ],
  onAccount: [
    "Jobs on a building's account are not listed here: you send the building your own invoice.",
    "Aufträge auf Rechnung eines Hauses stehen nicht hier: Dafür senden Sie dem Haus Ihre eigene Rechnung.",
    "Замовлень за рахунок будинку тут немає: за них ви надсилаєте будинку власний рахунок.",
  ],
  less: [
    (price: string, commission: string) => `${price} less ${commission} commission`,
    (price, commission) => `${price} abzüglich ${commission} Provision`,
    (price, commission) => `${price} мінус ${commission} комісії`,
  ],
  due: [
    (day: string) => `payout from ${day}`,
    (day) => `Auszahlung ab ${day}`,
    (day) => `виплата з ${day}`,
  ],
  statement: ["Statement", "Abrechnung", "Виписка"],
  download: ["Download", "Herunterladen", "Завантажити"],
  format: ["Format", "Format", "Формат"],
  csv: ["CSV, for spreadsheets", "CSV, für Tabellen", "CSV, для таблиць"],
  account: ["Account for payouts", "Konto für Auszahlungen", "Рахунок для виплат"],
  noAccount: [
    "Nothing can be paid out until you name your bank account.",
    "Ohne Ihr Bankkonto kann nichts ausgezahlt werden.",
    "Без вашого банківського рахунку виплати неможливі.",
  ],
  addAccount: ["Add the account", "Konto angeben", "Вказати рахунок"],
  changeAccount: ["Change the account", "Konto ändern", "Змінити рахунок"],
  holder: ["Account holder", "Kontoinhaber", "Власник рахунку"],
});

export const statuses = words({
  held: ["Under way", "In Arbeit", "У роботі"],
  payable: ["To be paid out", "Wird ausgezahlt", "До виплати"],
  stopped: ["Disputed", "Strittig", "Оскаржено"],
  paid_out: ["Paid out", "Ausgezahlt", "Виплачено"],
  returned: ["Paid back", "Erstattet", "Повернуто"],
});

export const explain = words({
  IBAN_INVALID: [
    "This IBAN is not valid. Please check it.",
    "Diese IBAN ist ungültig. Bitte prüfen Sie sie.",
    "Цей IBAN недійсний. Перевірте його.",
  ],
});
