import { words } from "../../language/language.ts";

export const t = words({
  category: ["Category", "Kategorie", "Категорія"],
  allCategories: ["All categories", "Alle Kategorien", "Усі категорії"],
  none: [
    "No provider offers a service in this building yet.",
    "In diesem Haus bietet noch niemand eine Leistung an.",
    "У цьому будинку ще ніхто не пропонує послуг.",
  ],
  noneOfKind: [
    "There is no such service here.",
    "Eine solche Leistung gibt es hier nicht.",
    "Таких послуг тут немає.",
  ],
  from: [
    (price: string) => `from ${price}`,
    (price) => `ab ${price}`,
    (price) => `від ${price}`,
  ],
  area: ["Area served", "Einsatzgebiet", "Район роботи"],
  ask: ["Ask for an offer", "Angebot anfragen", "Запитати пропозицію"],
  waits: ["Waits for approval", "Wartet auf Freigabe", "Очікує схвалення"],
  hidden: [
    "The automatic check doubts this text. Residents see it once you approve it.",
    "Die automatische Prüfung hat Zweifel an diesem Text. Die Bewohner sehen ihn, sobald Sie ihn freigeben.",
    "Автоматична перевірка має сумніви щодо цього тексту. Мешканці побачать його після вашого схвалення.",
  ],
  hiddenOwn: [
    "The automatic check doubts this text. It is hidden until you rewrite it or the management approves it.",
    "Die automatische Prüfung hat Zweifel an diesem Text. Er bleibt verborgen, bis Sie ihn ändern oder die Verwaltung ihn freigibt.",
    "Автоматична перевірка має сумніви щодо цього тексту. Його приховано, доки ви його не зміните або управління не схвалить.",
  ],
  add: ["Add a service", "Leistung hinzufügen", "Додати послугу"],
  edit: ["Edit the service", "Leistung bearbeiten", "Редагувати послугу"],
  title: ["Title", "Titel", "Назва"],
  priceFrom: ["Price from", "Preis ab", "Ціна від"],
  offeredIn: ["Offered in", "Angeboten in", "Доступна в будинках"],
  noBuilding: [
    "Please choose at least one building.",
    "Bitte wählen Sie mindestens ein Haus.",
    "Виберіть принаймні один будинок.",
  ],
  publish: ["Publish", "Veröffentlichen", "Опублікувати"],
  pause: ["Pause", "Pausieren", "Призупинити"],
  close: ["Stop offering it", "Nicht mehr anbieten", "Більше не пропонувати"],
  closeWarning: [
    "This can't be undone. Agreed jobs continue.",
    "Das lässt sich nicht rückgängig machen. Vereinbarte Aufträge laufen weiter.",
    "Цю дію не можна скасувати. Погоджені замовлення тривають.",
  ],
  photos: ["Photos", "Fotos", "Фото"],
  addPhotos: ["Add photos", "Fotos hinzufügen", "Додати фото"],
  photosHelp: [
    "Up to 10 MB each. The first one is shown in lists.",
    "Je bis 10 MB. Das erste erscheint in Listen.",
    "До 10 МБ кожне. Перше видно у списках.",
  ],
  sending: [
    (at: number, all: number) => `Sending photo ${at} of ${all} …`,
    (at, all) => `Foto ${at} von ${all} wird gesendet …`,
    (at, all) => `Надсилаємо фото ${at} з ${all} …`,
  ],
});

export const statuses = words({
  draft: ["Draft", "Entwurf", "Чернетка"],
  published: ["Published", "Veröffentlicht", "Опубліковано"],
  paused: ["Paused", "Pausiert", "Призупинено"],
  closed: ["No longer offered", "Nicht mehr angeboten", "Більше не пропонується"],
});
