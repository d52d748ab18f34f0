import { words } from "../language/language.ts";

/** Words that many views need. */
export const common = words({
  back: ["Back", "Zurück", "Назад"],
  cancel: ["Cancel", "Abbrechen", "Скасувати"],
  close: ["Close", "Schließen", "Закрити"],
  save: ["Save", "Speichern", "Зберегти"],
  saved: ["Saved.", "Gespeichert.", "Збережено."],
  send: ["Send", "Senden", "Надіслати"],
  edit: ["Edit", "Bearbeiten", "Редагувати"],
  remove: ["Delete", "Löschen", "Видалити"],
  all: ["All", "Alle", "Усі"],
  optional: ["optional", "freiwillig", "необов’язково"],
  loading: ["Loading …", "Wird geladen …", "Завантаження …"],
  more: ["Show more", "Mehr anzeigen", "Показати більше"],
  again: ["Try again", "Erneut versuchen", "Спробувати ще раз"],
});

export const editing = words({
  restored: [
    "What you typed earlier is restored. It has not been sent.",
    "Ihre früheren Eingaben sind wiederhergestellt. Sie wurden noch nicht gesendet.",
    "Введене раніше відновлено. Його ще не надіслано.",
  ],
  discard: ["Discard it", "Verwerfen", "Відкинути"],
  conflict: [
    "Somebody has changed this meanwhile. Choose what is to stay, then save.",
    "Jemand hat das inzwischen geändert. Wählen Sie, was gelten soll, und speichern Sie dann.",
    "Хтось тим часом це змінив. Оберіть, що залишити, і збережіть.",
  ],
  empty: ["(empty)", "(leer)", "(порожньо)"],
  theirs: ["Take their change", "Änderung übernehmen", "Прийняти цю зміну"],
  mine: ["Keep mine", "Meine Eingabe behalten", "Залишити моє"],
});

export const numbers = words({
  readAs: [
    (n: string) => `Read as ${n}`,
    (n: string) => `Gelesen als ${n}`,
    (n: string) => `Розпізнано як ${n}`,
  ],
  ambiguous: [
    "Please choose what you mean:",
    "Bitte wählen Sie, was Sie meinen:",
    "Оберіть, що ви маєте на увазі:",
  ],
  unreadable: [
    "Please enter a number.",
    "Bitte geben Sie eine Zahl ein.",
    "Введіть число.",
  ],
  whole: [
    "Please enter a whole number.",
    "Bitte geben Sie eine ganze Zahl ein.",
    "Введіть ціле число.",
  ],
  tooPrecise: [
    (n: number) => `At most ${n} decimal places.`,
    (n: number) => `Höchstens ${n} Nachkommastellen.`,
    (n: number) => `Не більше ${n} знаків після коми.`,
  ],
  atLeast: [
    (n: string) => `At least ${n}.`,
    (n: string) => `Mindestens ${n}.`,
    (n: string) => `Щонайменше ${n}.`,
  ],
  atMost: [
    (n: string) => `At most ${n}.`,
    (n: string) => `Höchstens ${n}.`,
    (n: string) => `Щонайбільше ${n}.`,
  ],
});

/** By error code, otherwise by status. */
export const refusals: Readonly<Record<string, string>> = words({
  DAY_IMPLAUSIBLE: [
    "Please check the year: this date is too far from today.",
    "Bitte prüfen Sie das Jahr: Das Datum liegt zu weit von heute entfernt.",
    "Перевірте рік: ця дата надто далека від сьогоднішньої.",
  ],
  0: [
    "No connection. What you have typed is kept; please try again.",
    "Keine Verbindung. Ihre Eingaben bleiben erhalten; bitte versuchen Sie es erneut.",
    "Немає з’єднання. Введене збережено; спробуйте ще раз.",
  ],
  400: [
    "Please check your input.",
    "Bitte prüfen Sie Ihre Eingaben.",
    "Перевірте введені дані.",
  ],
  401: ["Please log in again.", "Bitte melden Sie sich erneut an.", "Увійдіть ще раз."],
  403: [
    "You may not do this.",
    "Dazu sind Sie nicht berechtigt.",
    "У вас немає на це прав.",
  ],
  404: [
    "This does not exist, or you may not see it.",
    "Das gibt es nicht, oder Sie dürfen es nicht sehen.",
    "Цього не існує, або вам це недоступно.",
  ],
  409: [
    "This is not possible now.",
    "Das ist gerade nicht möglich.",
    "Зараз це неможливо.",
  ],
  412: [
    "Somebody has changed this meanwhile. Please check it and try again.",
    "Jemand hat das inzwischen geändert. Bitte prüfen Sie es und versuchen Sie es erneut.",
    "Хтось тим часом це змінив. Перевірте та спробуйте ще раз.",
  ],
  413: ["This is too large.", "Das ist zu groß.", "Це завелике."],
  415: [
    "This kind of file is not supported.",
    "Diese Dateiart wird nicht unterstützt.",
    "Цей тип файлу не підтримується.",
  ],
  422: [
    "Please check your input.",
    "Bitte prüfen Sie Ihre Eingaben.",
    "Перевірте введені дані.",
  ],
  429: [
    "Too many attempts. Please wait a moment.",
    "Zu viele Versuche. Bitte warten Sie einen Moment.",
    "Забагато спроб. Зачекайте трохи.",
  ],
  500: [
    "Something went wrong on our side. Please try again.",
    "Bei uns ist etwas schiefgegangen. Bitte versuchen Sie es erneut.",
    "У нас сталася помилка. Спробуйте ще раз.",
  ],
});
