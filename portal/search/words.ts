import { words } from "../language/language.ts";

export const t = words({
  title: ["Search and ask", "Suchen und fragen", "Пошук і запитання"],
  words: ["A word or a question", "Ein Wort oder eine Frage", "Слово або запитання"],
  example: [
    "For example: When are the bins collected?",
    "Zum Beispiel: Wann wird der Müll abgeholt?",
    "Наприклад: Коли вивозять сміття?",
  ],
  search: ["Search", "Suchen", "Шукати"],
  nothing: [
    "Nothing was found. Try another word.",
    "Nichts gefunden. Versuchen Sie ein anderes Wort.",
    "Нічого не знайдено. Спробуйте інше слово.",
  ],
  answer: ["Answer", "Antwort", "Відповідь"],
  noAnswer: [
    "The notices and documents of your building don't answer this. Your management may know.",
    "Die Aushänge und Dokumente Ihres Hauses beantworten das nicht. Ihre Verwaltung weiß es vielleicht.",
    "В оголошеннях і документах будинку відповіді немає. Можливо, знає управитель.",
  ],
  source: ["Source", "Quelle", "Джерело"],
});

export const kinds = words({
  ticket: ["Report", "Meldung", "Заявка"],
  post: ["Post", "Beitrag", "Допис"],
  resource: ["Room", "Raum", "Приміщення"],
  provider: ["Provider", "Anbieter", "Виконавець"],
  listing: ["Service", "Leistung", "Послуга"],
  document: ["Document", "Dokument", "Документ"],
});
