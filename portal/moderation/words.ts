import { words } from "../language/language.ts";

export const t = words({
  moderation: ["Moderation", "Moderation", "Модерація"],
  none: ["There is nothing to check.", "Es gibt nichts zu prüfen.", "Перевіряти нічого."],
  post: ["Post", "Beitrag", "Допис"],
  comment: ["Comment", "Kommentar", "Коментар"],
  message: ["Message", "Nachricht", "Повідомлення"],
  flags: ["Reported by neighbours", "Von Nachbarn gemeldet", "Скарга сусідів"],
  ai: [
    "Noticed by the automatic check",
    "Bei der automatischen Prüfung aufgefallen",
    "Виявлено автоматичною перевіркою",
  ],
  revision: [
    "Edited after it was hidden",
    "Nach dem Ausblenden bearbeitet",
    "Змінено після приховання",
  ],
  isHidden: ["Hidden for now", "Vorerst ausgeblendet", "Поки приховано"],
  pending: ["To check", "Zu prüfen", "На перевірку"],
  approved: ["Allowed", "Erlaubt", "Дозволено"],
  rejected: ["Hidden", "Ausgeblendet", "Приховано"],
  removed: ["Deleted", "Gelöscht", "Видалено"],
  approve: ["Allow", "Erlauben", "Дозволити"],
  reject: ["Hide", "Ausblenden", "Приховати"],
  rejectHelp: [
    "The author can edit the text, and you check it again.",
    "Wer den Text verfasst hat, kann ihn ändern; Sie prüfen ihn dann erneut.",
    "Автор зможе змінити текст, і ви перевірите його ще раз.",
  ],
  removeHelp: [
    "This can't be undone.",
    "Das lässt sich nicht rückgängig machen.",
    "Цю дію не можна скасувати.",
  ],
  note: ["Note", "Anmerkung", "Примітка"],
  silence: ["Stop from writing", "Schreiben sperren", "Заборонити писати"],
  silenceHelp: [
    (name: string) =>
      `${name} is told the reason, and can still read and report problems.`,
    (name) => `${name} erfährt den Grund und kann weiter lesen und Probleme melden.`,
    (name) =>
      `${name} дізнається причину й зможе далі читати та повідомляти про проблеми.`,
  ],
  lastDay: ["Until", "Bis", "До"],
  reason: ["Reason", "Grund", "Причина"],
  silenced: ["May not write", "Dürfen nicht schreiben", "Не можуть писати"],
  until: [(day: string) => `Until ${day}`, (day) => `Bis ${day}`, (day) => `До ${day}`],
  lift: ["Lift", "Aufheben", "Зняти заборону"],
});

export const explain = words({
  CASE_DECIDED: [
    "Somebody has decided this meanwhile.",
    "Das hat inzwischen jemand entschieden.",
    "Хтось тим часом уже ухвалив рішення.",
  ],
  STAFF_NOT_SILENCED: [
    "Staff can't be stopped from writing.",
    "Dem Personal lässt sich das Schreiben nicht sperren.",
    "Персоналу не можна заборонити писати.",
  ],
  TIME_ORDER: [
    "Choose a day in the future.",
    "Wählen Sie einen Tag in der Zukunft.",
    "Виберіть день у майбутньому.",
  ],
});
