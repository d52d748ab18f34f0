import { words } from "../../language/language.ts";

export const t = words({
  show: ["Show", "Anzeigen", "Показати"],
  name: ["Name", "Name", "Ім’я"],
  search: ["Find", "Suchen", "Знайти"],
  noDebtors: ["Nobody owes anything.", "Niemand schuldet etwas.", "Боржників немає."],
  nobody: [
    "Nobody was found. A payer's account is opened with their first invoice.",
    "Niemand gefunden. Das Konto eines Zahlers entsteht mit der ersten Rechnung.",
    "Нікого не знайдено. Особовий рахунок з’являється з першим нарахуванням.",
  ],
  owed: ["Owed in all", "Insgesamt offen", "Загальний борг"],
  overdue: [
    (sum: string) => `${sum} overdue`,
    (sum) => `${sum} überfällig`,
    (sum) => `${sum} прострочено`,
  ],
  reminders: [
    (n: number) => `reminders: ${n}`,
    (n) => `Mahnungen: ${n}`,
    (n) => `нагадувань: ${n}`,
  ],
  address: ["Address", "Anschrift", "Адреса"],
  email: ["E-mail", "E-Mail", "Ел. пошта"],
  login: ["Portal", "Portal", "Портал"],
  hasLogin: ["Has a login", "Hat einen Zugang", "Має обліковий запис"],
  hasNoLogin: ["Has no login", "Hat keinen Zugang", "Не має облікового запису"],
  recordHelp: [
    "It pays the oldest debts first; what is left is credit.",
    "Sie begleicht zuerst die ältesten Forderungen; der Rest wird Guthaben.",
    "Спершу погашаються найдавніші борги; решта стає переплатою.",
  ],
  payBack: ["Pay back credit", "Guthaben auszahlen", "Повернути переплату"],
  payBackHelp: [
    "This sends no money. It records what you have paid back.",
    "Das überweist kein Geld. Es hält fest, was Sie ausgezahlt haben.",
    "Кошти не надсилаються. Це лише запис про те, що ви повернули.",
  ],
  opening: [
    "Enter an opening balance",
    "Anfangssaldo erfassen",
    "Внести початковий залишок",
  ],
  openingHelp: [
    "The debt or credit from your earlier system, at the start of the day below. Transfers of earlier days are taken to be in it. It needs no invoice.",
    "Rückstand oder Guthaben aus Ihrem bisherigen System zu Beginn des angegebenen Tages. Frühere Überweisungen gelten als darin enthalten. Dafür ist keine Rechnung nötig.",
    "Борг або переплата з вашої попередньої системи на початок указаного дня. Раніші перекази вважаються врахованими в цій сумі. Рахунок для цього не потрібен.",
  ],
  side: ["Debt or credit", "Rückstand oder Guthaben", "Борг чи переплата"],
  byHand: ["Recorded by hand", "Von Hand erfasst", "Записано вручну"],
  undo: ["Undo", "Zurücknehmen", "Скасувати"],
});

export const shown = words({
  debt: ["Debtors", "Mit Rückstand", "Боржники"],
  credit: ["In credit", "Mit Guthaben", "З переплатою"],
  all: ["All payers", "Alle Zahler", "Усі платники"],
});

export const sides = words({
  debt: ["Debt", "Rückstand", "Борг"],
  credit: ["Credit", "Guthaben", "Переплата"],
});
