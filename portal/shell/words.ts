import { words } from "../language/language.ts";

export const t = words({
  menu: ["Menu", "Menü", "Меню"],
  more: ["More", "Mehr", "Більше"],
  pushEnded: [
    "Please turn push messages on again in the settings.",
    "Bitte schalten Sie Push-Nachrichten in den Einstellungen wieder ein.",
    "Увімкніть push-сповіщення знову в налаштуваннях.",
  ],
  skip: ["Skip to content", "Zum Inhalt springen", "Перейти до вмісту"],
  building: ["Building", "Gebäude", "Будинок"],
  home: ["House", "Haus", "Будинок"],
  office: ["Management", "Verwaltung", "Управління"],
  provider: ["My business", "Mein Betrieb", "Мій бізнес"],
  me: ["Personal", "Persönlich", "Особисте"],
  logOut: ["Log out", "Abmelden", "Вийти"],
  unread: ["unread", "ungelesen", "непрочитано"],
  offline: [
    "You are offline. What you type is kept.",
    "Sie sind offline. Ihre Eingaben bleiben erhalten.",
    "Ви офлайн. Введене буде збережено.",
  ],
  notFound: ["Page not found", "Seite nicht gefunden", "Сторінку не знайдено"],
  toStart: ["To the start page", "Zur Startseite", "На головну"],
  broken: [
    "This page could not be shown.",
    "Diese Seite konnte nicht angezeigt werden.",
    "Не вдалося показати цю сторінку.",
  ],
  welcome: ["Welcome", "Willkommen", "Ласкаво просимо"],
  noBuilding: [
    "Your account belongs to no building yet.",
    "Ihr Konto gehört noch zu keinem Gebäude.",
    "Ваш обліковий запис ще не належить до жодного будинку.",
  ],
  join: ["Join with a code", "Mit Code beitreten", "Приєднатися за кодом"],
});
