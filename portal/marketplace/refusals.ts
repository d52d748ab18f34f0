import { words } from "../language/language.ts";

const MOVED_ON = [
  "This has changed meanwhile, so that is no longer possible.",
  "Der Stand hat sich inzwischen geändert; das ist nicht mehr möglich.",
  "Стан тим часом змінився, тож це вже неможливо.",
] as const;

export const explain = words({
  QUOTE_STEP_ILLEGAL: MOVED_ON,
  JOB_STEP_ILLEGAL: MOVED_ON,
  JOB_TIME_FIXED: MOVED_ON,
  LISTING_STEP_ILLEGAL: MOVED_ON,
  PROVIDER_STEP_ILLEGAL: MOVED_ON,
  OFFER_STALE: [
    "There is a newer offer. Please read it first.",
    "Es gibt ein neueres Angebot. Bitte lesen Sie es zuerst.",
    "Є новіша пропозиція. Спершу прочитайте її.",
  ],
  OFFER_EXPIRED: [
    "The offer has expired. Please ask for a new one.",
    "Das Angebot ist abgelaufen. Bitte fragen Sie nach einem neuen.",
    "Термін пропозиції минув. Попросіть нову.",
  ],
  OFFER_HOURS: [
    "The work must begin in the future, and take at most 14 days.",
    "Die Arbeit muss in der Zukunft beginnen und darf höchstens 14 Tage dauern.",
    "Робота має починатися в майбутньому й тривати не більше 14 днів.",
  ],
  HOURS_TAKEN: [
    "The provider has other work at that time. Please agree on another.",
    "Der Dienstleister ist zu dieser Zeit schon vergeben. Bitte vereinbaren Sie einen anderen Termin.",
    "У цей час виконавець зайнятий. Домовтеся про інший.",
  ],
  LISTING_NOT_OPEN: [
    "This service is not offered at the moment.",
    "Diese Leistung wird zurzeit nicht angeboten.",
    "Ця послуга зараз недоступна.",
  ],
  LISTING_OWN: [
    "This is your own service.",
    "Das ist Ihre eigene Leistung.",
    "Це ваша власна послуга.",
  ],
  PROVIDER_SUSPENDED: [
    "The provider is suspended, and can't take new work.",
    "Der Dienstleister ist gesperrt und kann keine neuen Aufträge annehmen.",
    "Роботу виконавця призупинено: нові замовлення неможливі.",
  ],
  PROVIDER_NOT_ADMITTED: [
    "The provider is not admitted to this building.",
    "Der Dienstleister ist in diesem Haus nicht zugelassen.",
    "Виконавця не допущено до цього будинку.",
  ],
  PROVIDER_NOT_VERIFIED: [
    "The management must verify the profile first.",
    "Die Verwaltung muss das Profil zuerst prüfen.",
    "Спершу управління має перевірити профіль.",
  ],
  PROVIDER_ELSEWHERE: [
    "This also concerns buildings that you don't manage. Please ask an administrator.",
    "Das betrifft auch Häuser, die Sie nicht verwalten. Bitte wenden Sie sich an einen Administrator.",
    "Це стосується й будинків, якими ви не керуєте. Зверніться до адміністратора.",
  ],
  DISPUTE_TOO_LATE: [
    "A completed job can be disputed for two days only.",
    "Ein abgeschlossener Auftrag kann nur zwei Tage lang beanstandet werden.",
    "Завершене замовлення можна оскаржити лише протягом двох днів.",
  ],
  DOCUMENT_TYPE: [
    "Please choose a PDF or a picture.",
    "Bitte wählen Sie ein PDF oder ein Bild.",
    "Виберіть PDF або зображення.",
  ],
  DOCUMENT_EXPIRED: [
    "This document has already expired.",
    "Dieses Dokument ist bereits abgelaufen.",
    "Термін дії цього документа вже минув.",
  ],
  PHOTOS_TOO_MANY: [
    "There is no room for more photos. Please delete one first.",
    "Mehr Fotos sind nicht möglich. Bitte löschen Sie zuerst eines.",
    "Більше фото додати не можна. Спершу видаліть одне.",
  ],
});
