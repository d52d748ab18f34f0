import { words } from "../language/language.ts";

export const t = words({
  none: [
    "You have reported nothing yet.",
    "Sie haben noch nichts gemeldet.",
    "Ви ще не подавали заявок.",
  ],
  known: ["Already known", "Bereits bekannt", "Уже відомо"],
  title: ["What is wrong?", "Was ist nicht in Ordnung?", "Що сталося?"],
  details: ["Details", "Einzelheiten", "Подробиці"],
  detailsHelp: [
    "Where exactly, since when, and when is somebody at home?",
    "Wo genau, seit wann, und wann ist jemand zu Hause?",
    "Де саме, відколи і коли хтось є вдома?",
  ],
  place: ["Where", "Wo", "Де"],
  category: ["Kind of problem", "Art des Problems", "Вид проблеми"],
  cannotWait: ["It can't wait", "Es eilt", "Це не може чекати"],
  send: ["Send report", "Meldung senden", "Надіслати заявку"],
  noPlace: [
    "You have no flat in this building, and it has no common areas.",
    "Sie haben in diesem Gebäude keine Wohnung, und es hat keine Gemeinschaftsflächen.",
    "У вас немає квартири в цьому будинку, а спільних приміщень у ньому не вказано.",
  ],
  arrived: [
    (number: number) => `Report no. ${number} has arrived.`,
    (number) => `Meldung Nr. ${number} ist eingegangen.`,
    (number) => `Заявку № ${number} отримано.`,
  ],
  sendPhotos: ["Send photos", "Fotos senden", "Надіслати фото"],
  withoutPhotos: ["Go on without photos", "Ohne Fotos weiter", "Продовжити без фото"],

  waits: [
    "The management has your report. We tell you of every step.",
    "Ihre Meldung liegt der Verwaltung vor. Wir informieren Sie über jeden Schritt.",
    "Управління отримало вашу заявку. Ми повідомлятимемо про кожен крок.",
  ],
  takesCare: [
    (name: string) => `${name} takes care of it.`,
    (name) => `${name} kümmert sich darum.`,
    (name) => `Цим займається ${name}.`,
  ],
  comes: [
    (name: string, when: string) => `${name} comes: ${when}`,
    (name, when) => `${name} kommt: ${when}`,
    (name, when) => `${name} прийде: ${when}`,
  ],
  provider: ["A provider", "Ein Dienstleister", "Виконавець"],
  deferredUntil: [
    (day: string) => `Deferred until ${day}.`,
    (day) => `Zurückgestellt bis ${day}.`,
    (day) => `Відкладено до ${day}.`,
  ],
  merged: [
    (number: number) =>
      `Others have reported the same. It is handled together with no. ${number}.`,
    (number) =>
      `Andere haben dasselbe gemeldet. Es wird zusammen mit Nr. ${number} bearbeitet.`,
    (number) => `Інші повідомили про те саме. Заявку розглядають разом із № ${number}.`,
  ],
  incident: ["Known fault", "Bekannte Störung", "Відома несправність"],
  resolution: ["What was done", "Was getan wurde", "Що зроблено"],
  reason: ["Reason", "Grund", "Причина"],
  reported: ["Reported", "Gemeldet", "Подано"],
  reporter: ["Reported by", "Gemeldet von", "Заявник"],
  recordedBy: ["Recorded by", "Aufgenommen von", "Записано"],
  phone: ["Phone", "Telefon", "Телефон"],
  email: ["E-mail", "E-Mail", "Електронна пошта"],
  due: ["Due", "Fällig", "Термін"],
  overdue: ["Overdue", "Überfällig", "Прострочено"],
  movedOut: ["has moved out", "ist ausgezogen", "більше тут не живе"],

  accept: ["Yes, it is fixed", "Ja, es ist behoben", "Так, усе виправлено"],
  reopen: ["It is not fixed", "Es ist nicht behoben", "Не виправлено"],
  stillWrong: [
    "What is still wrong?",
    "Was ist noch nicht in Ordnung?",
    "Що досі не так?",
  ],
  withdraw: ["Withdraw report", "Meldung zurückziehen", "Відкликати заявку"],
  rate: ["How satisfied are you?", "Wie zufrieden sind Sie?", "Наскільки ви задоволені?"],
  rating: ["Rating", "Bewertung", "Оцінка"],
  stars: [
    (stars: number) => `${stars} of 5 stars`,
    (stars) => `${stars} von 5 Sternen`,
    (stars) => `${stars} з 5 зірок`,
  ],
  thanks: [
    "Thank you for your rating.",
    "Danke für Ihre Bewertung.",
    "Дякуємо за оцінку.",
  ],

  comments: ["Comments", "Kommentare", "Коментарі"],
  noComments: ["No comments yet.", "Noch keine Kommentare.", "Коментарів ще немає."],
  earlier: ["Show earlier ones", "Frühere anzeigen", "Показати попередні"],
  comment: ["Your comment", "Ihr Kommentar", "Ваш коментар"],
  textOrPhoto: [
    "Write something, or add a photo.",
    "Schreiben Sie etwas oder fügen Sie ein Foto hinzu.",
    "Напишіть щось або додайте фото.",
  ],
  internal: ["Internal note", "Interne Notiz", "Внутрішня нотатка"],
  asInternal: [
    "Internal note, for staff only",
    "Interne Notiz, nur für das Personal",
    "Внутрішня нотатка, лише для персоналу",
  ],
  noInternalPhotos: [
    "The reporter sees all photos, so an internal note can't have any.",
    "Die meldende Person sieht alle Fotos; eine interne Notiz kann deshalb keine haben.",
    "Заявник бачить усі фото, тому до внутрішньої нотатки їх додати не можна.",
  ],

  work: ["Handling", "Bearbeitung", "Опрацювання"],
  assignee: ["Assigned to", "Zuständig", "Відповідальний"],
  nobody: ["Nobody", "Niemand", "Ніхто"],
  priority: ["Priority", "Priorität", "Пріоритет"],
  status: ["Status", "Status", "Стан"],
  team: ["Team", "Team", "Команда"],
  begin: ["Start work", "Arbeit beginnen", "Почати роботу"],
  resolve: ["Mark as resolved", "Als gelöst melden", "Позначити вирішеною"],
  defer: ["Defer", "Zurückstellen", "Відкласти"],
  until: ["Until", "Bis", "До"],
  openAgain: ["Open again", "Wieder öffnen", "Відкрити знову"],
  close: ["Close ticket", "Abschließen", "Закрити заявку"],
  cancel: ["Cancel ticket", "Meldung abbrechen", "Скасувати заявку"],
  reporterReads: [
    "The reporter can read this.",
    "Die meldende Person kann das lesen.",
    "Заявник це побачить.",
  ],
  handOver: ["Hand to a provider", "An Dienstleister vergeben", "Передати виконавцю"],
  toJob: ["Show the provider's job", "Auftrag anzeigen", "Показати замовлення"],
  history: ["History", "Verlauf", "Історія"],
  noHistory: [
    "Nothing has changed yet.",
    "Bisher wurde nichts geändert.",
    "Змін ще не було.",
  ],
  mergedInto: ["Merged into no.", "Zusammengeführt mit Nr.", "Об’єднано з №"],
});

export const explain = words({
  ILLEGAL_TRANSITION: [
    "The status has changed meanwhile.",
    "Der Status hat sich inzwischen geändert.",
    "Стан тим часом змінився.",
  ],
  TICKET_FINAL: [
    "This report has ended and can't be changed.",
    "Diese Meldung ist beendet und lässt sich nicht mehr ändern.",
    "Цю заявку завершено, її не можна змінити.",
  ],
  DEFER_IN_PAST: [
    "Choose a day in the future.",
    "Wählen Sie einen Tag in der Zukunft.",
    "Виберіть день у майбутньому.",
  ],
  TOO_MANY_ATTACHMENTS: [
    "This report has no room for more photos.",
    "Zu dieser Meldung sind keine weiteren Fotos möglich.",
    "До цієї заявки більше не можна додати фото.",
  ],
});
