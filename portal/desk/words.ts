import { words } from "../language/language.ts";

export const t = words({
  desk: ["Ticket desk", "Eingang der Meldungen", "Заявки мешканців"],
  record: ["Record a ticket", "Meldung aufnehmen", "Записати заявку"],
  search: ["Number or words", "Nummer oder Wörter", "Номер або слова"],
  find: ["Search", "Suchen", "Шукати"],
  filters: ["Filters", "Filter", "Фільтри"],
  toDo: ["To do", "Zu erledigen", "До виконання"],
  me: ["Me", "Ich", "Я"],
  sort: ["Order", "Reihenfolge", "Порядок"],
  newest: ["Newest", "Neueste", "Найновіші"],
  changed: ["Last changed", "Zuletzt geändert", "Щойно змінені"],
  onlyOverdue: ["Only overdue", "Nur überfällige", "Лише прострочені"],
  everywhere: ["All my buildings", "Alle meine Gebäude", "Усі мої будинки"],
  ticket: ["Ticket", "Meldung", "Заявка"],
  none: [
    "No ticket fits these filters.",
    "Keine Meldung passt zu diesen Filtern.",
    "За цими фільтрами заявок немає.",
  ],
  pages: ["Pages", "Seiten", "Сторінки"],
  first: ["First page", "Erste Seite", "Перша сторінка"],
  next: ["Next page", "Nächste Seite", "Наступна сторінка"],
  choose: ["Please choose", "Bitte wählen", "Виберіть"],
  somebodyElse: [
    "Somebody else, or I myself",
    "Jemand anderes oder ich selbst",
    "Хтось інший або я",
  ],
  residentHelp: [
    "A resident with an account can follow the ticket.",
    "Wer ein Konto hat, kann die Meldung verfolgen.",
    "Мешканець з обліковим записом зможе стежити за заявкою.",
  ],
  callerName: ["Caller's name", "Name der anrufenden Person", "Ім’я того, хто телефонує"],
  callerPhone: ["Caller's phone", "Telefon für Rückfragen", "Телефон для зв’язку"],
});
