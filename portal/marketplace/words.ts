/** Words that several parts of the marketplace need. */
import { count, words } from "../language/language.ts";

export const terms = words({
  market: ["Services", "Dienstleistungen", "Послуги"],
  find: ["Find", "Finden", "Знайти"],
  requests: ["Requests", "Anfragen", "Запити"],
  jobs: ["Jobs", "Aufträge", "Замовлення"],
  earnings: ["Earnings", "Einnahmen", "Доходи"],
  provider: ["Provider", "Dienstleister", "Виконавець"],
  gone: ["Deleted account", "Gelöschtes Konto", "Видалений обліковий запис"],
  status: ["Status", "Status", "Стан"],
  when: ["When", "Wann", "Коли"],
  where: ["Where", "Wo", "Де"],
  price: ["Price", "Preis", "Ціна"],
  reason: ["Reason", "Grund", "Причина"],
  description: ["Description", "Beschreibung", "Опис"],
  ticket: ["Report", "Meldung", "Заявка"],
  toTicket: ["Show the report", "Meldung anzeigen", "Показати заявку"],
  open: ["Open", "Offen", "Поточні"],
  ended: ["Earlier", "Frühere", "Минулі"],
  shown: ["What is shown", "Auswahl", "Що показано"],
  approve: ["Approve", "Freigeben", "Схвалити"],
  day: ["Day", "Tag", "День"],
  from: ["From", "Von", "З"],
  to: ["Until", "Bis", "До"],
  lastDay: ["Last day", "Letzter Tag", "Останній день"],
  endsFirst: [
    "The end must be after the start.",
    "Das Ende muss nach dem Beginn liegen.",
    "Кінець має бути пізніше за початок.",
  ],
  masked: [
    "[visible after booking]",
    "[nach der Buchung sichtbar]",
    "[видно після замовлення]",
  ],
  stars: [
    (n: string) => `${n} of 5 stars`,
    (n) => `${n} von 5 Sternen`,
    (n) => `${n} з 5 зірок`,
  ],
  reviews: ["Reviews", "Bewertungen", "Відгуки"],
  noReviews: ["No reviews yet", "Noch keine Bewertungen", "Відгуків ще немає"],
  reviewCount: [
    (n: number) => count(n, { one: "review", other: "reviews" }),
    (n) => count(n, { one: "Bewertung", other: "Bewertungen" }),
    (n) => count(n, { one: "відгук", few: "відгуки", other: "відгуків" }),
  ],
  policy: [
    "Refund on cancelling",
    "Erstattung bei Absage",
    "Повернення в разі скасування",
  ],
  tier: [
    (percent: number, hours: number) => `${percent}\u00a0% until ${hours}\u00a0h before`,
    (percent, hours) => `${percent}\u00a0% bis ${hours}\u00a0Std. vorher`,
    (percent, hours) => `${percent}\u00a0% за ${hours}\u00a0год до початку`,
  ],
  untilStart: [
    (percent: number) => `${percent}\u00a0% until the start`,
    (percent) => `${percent}\u00a0% bis zum Beginn`,
    (percent) => `${percent}\u00a0% до початку`,
  ],
  noRefund: ["None", "Keine", "Немає"],
});

export const categories = words({
  plumbing: ["Plumbing", "Sanitär", "Сантехніка"],
  electrical: ["Electrics", "Elektrik", "Електрика"],
  heating: ["Heating", "Heizung", "Опалення"],
  appliance: ["Appliances", "Haushaltsgeräte", "Побутова техніка"],
  structural: ["Building work", "Bauarbeiten", "Будівельні роботи"],
  painting: ["Painting", "Malerarbeiten", "Малярні роботи"],
  cleaning: ["Cleaning", "Reinigung", "Прибирання"],
  security: ["Security", "Sicherheit", "Безпека"],
  gardening: ["Gardening", "Garten", "Садівництво"],
  moving: ["Moving", "Umzug", "Переїзд"],
  care: ["Care", "Betreuung", "Догляд"],
  lessons: ["Lessons", "Unterricht", "Уроки"],
  other: ["Other", "Sonstiges", "Інше"],
});

export type Category = keyof typeof categories;
