import { words } from "../language/language.ts";

export const t = words({
  hello: [
    (name: string) => `Hello, ${name}`,
    (name) => `Guten Tag, ${name}`,
    (name) => `Вітаємо, ${name}`,
  ],
  notifications: ["Notifications", "Mitteilungen", "Сповіщення"],
  unread: ["unread", "ungelesen", "непрочитано"],
  incomplete: [
    "Some things can't be shown at the moment.",
    "Einiges kann gerade nicht angezeigt werden.",
    "Дещо зараз не вдається показати.",
  ],
  awaiting: ["Waiting for you", "Wartet auf Sie", "Чекає на вас"],
  work: ["Needs action", "Zu erledigen", "Потребує дій"],
  noWork: [
    "Nothing needs action now.",
    "Gerade ist nichts zu erledigen.",
    "Зараз нічого не потребує дій.",
  ],
  news: ["News from the house", "Neues aus dem Haus", "Новини будинку"],
  noNews: [
    "Nobody has posted anything yet.",
    "Noch hat niemand etwas geschrieben.",
    "Ще ніхто нічого не написав.",
  ],
  until: [
    (when: string) => `by ${when}`,
    (when) => `bis ${when}`,
    (when) => `до ${when}`,
  ],
  overdue: ["Overdue", "Überfällig", "Прострочено"],
  homes: ["Your home", "Ihr Zuhause", "Ваше житло"],
  offered: [
    "The management has listed you for this flat.",
    "Die Verwaltung hat Sie für diese Wohnung eingetragen.",
    "Управління внесло вас до списку цієї квартири.",
  ],
  claim: ["This is my flat", "Das ist meine Wohnung", "Це моя квартира"],
  pending: [
    "The management is checking your request. We will tell you.",
    "Die Verwaltung prüft Ihre Anfrage. Wir geben Ihnen Bescheid.",
    "Управління перевіряє ваш запит. Ми вас повідомимо.",
  ],
  upcoming: [
    (day: string) => `You have access from ${day}.`,
    (day) => `Sie haben Zugang ab ${day}.`,
    (day) => `Доступ відкриється ${day}.`,
  ],
  begin: ["Get started", "Erste Schritte", "З чого почати"],
  join: ["Join your building", "Ihrem Gebäude beitreten", "Приєднатися до будинку"],
  joinHelp: [
    "With the code from your management.",
    "Mit dem Code Ihrer Verwaltung.",
    "За кодом від вашого управління.",
  ],
  provide: [
    "Offer your services",
    "Ihre Leistungen anbieten",
    "Запропонувати свої послуги",
  ],
  provideHelp: [
    "For tradespeople and other providers.",
    "Für Handwerksbetriebe und andere Dienstleister.",
    "Для майстрів та інших виконавців.",
  ],
});

export const toDo = words({
  invoice: ["Pay the invoice", "Rechnung bezahlen", "Сплатіть рахунок"],
  booking: ["Pay for the booking", "Buchung bezahlen", "Сплатіть бронювання"],
  waiting: [
    "The time you wanted is free",
    "Ihr Wunschtermin ist frei",
    "Бажаний час звільнився",
  ],
  quote: ["Answer the offer", "Angebot beantworten", "Дайте відповідь на пропозицію"],
  job: ["Pay for the job", "Auftrag bezahlen", "Сплатіть замовлення"],
  delivered: ["Accept the work", "Arbeit abnehmen", "Прийміть роботу"],
});

export const kinds = words({
  urgent_tickets: ["Urgent tickets", "Dringende Meldungen", "Термінові заявки"],
  overdue_tickets: ["Overdue tickets", "Überfällige Meldungen", "Прострочені заявки"],
  unassigned_tickets: [
    "Unassigned tickets",
    "Meldungen ohne Zuständige",
    "Заявки без відповідального",
  ],
  claims: ["People who ask to join", "Anfragen zum Beitritt", "Запити на приєднання"],
  moderation_cases: ["Reported texts", "Gemeldete Texte", "Скарги на тексти"],
  bookings: [
    "Bookings to approve",
    "Buchungen zum Genehmigen",
    "Бронювання на схвалення",
  ],
  transfers: ["Transfers to match", "Überweisungen zum Zuordnen", "Перекази без рахунку"],
  requests: ["Requests to answer", "Anfragen zum Beantworten", "Запити без відповіді"],
  jobs: ["Jobs to do", "Anstehende Aufträge", "Замовлення до виконання"],
});
