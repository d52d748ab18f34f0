import { words } from "../language/language.ts";

export const importing = words({
  intro: [
    (building: string) =>
      `Bring your own list of the flats and people of ${building}. You see what will change before anything is saved. Nothing is deleted, and nobody is invited yet.`,
    (building) =>
      `Übernehmen Sie Ihre eigene Liste der Wohnungen und Personen von ${building}. Vor dem Speichern sehen Sie, was sich ändert. Es wird nichts gelöscht und noch niemand eingeladen.`,
    (building) =>
      `Перенесіть власний список квартир і людей будинку ${building}. Перед збереженням ви побачите, що зміниться. Нічого не видаляється, і нікого ще не запрошують.`,
  ],
  help: [
    "Excel (.xlsx) or CSV, up to 2 MB, with one line for each flat or person.",
    "Excel (.xlsx) oder CSV, bis 2 MB, mit einer Zeile je Wohnung oder Person.",
    "Excel (.xlsx) або CSV, до 2 МБ, по рядку на кожну квартиру чи особу.",
  ],
  submit: ["Import", "Importieren", "Імпортувати"],
  export: [
    "Download the current list",
    "Aktuelle Liste herunterladen",
    "Завантажити поточний список",
  ],
  counts: [
    (n: { added: number; changed: number; unchanged: number }) =>
      `${n.added} new, ${n.changed} changed, ${n.unchanged} unchanged`,
    (n) => `${n.added} neu, ${n.changed} geändert, ${n.unchanged} unverändert`,
    (n) => `нових: ${n.added}, змінених: ${n.changed}, без змін: ${n.unchanged}`,
  ],
  residencies: [
    "Changes for people who have joined",
    "Änderungen bei Personen, die schon dabei sind",
    "Зміни для тих, хто вже приєднався",
  ],
  multiplied: [
    (by: number) => `multiplied by ${by}, to be whole numbers`,
    (by) => `mit ${by} multipliziert, damit es ganze Zahlen sind`,
    (by) => `помножено на ${by}, щоб були цілі числа`,
  ],
  done: [
    (flats: number, people: number) =>
      `Imported. New flats: ${flats}, new people: ${people}.`,
    (flats, people) => `Importiert. Neue Wohnungen: ${flats}, neue Personen: ${people}.`,
    (flats, people) => `Імпортовано. Нових квартир: ${flats}, нових людей: ${people}.`,
  ],
});

export const columns = words({
  unit: ["Flat", "Wohnung", "Квартира"],
  floor: ["Floor", "Etage", "Поверх"],
  share: ["Share", "Anteil", "Частка"],
  name: ["Name", "Name", "Повне ім’я"],
  firstName: ["First name", "Vorname", "Ім’я"],
  lastName: ["Last name", "Nachname", "Прізвище"],
  ownerName: ["Owner's name", "Name des Eigentümers", "Ім’я власника"],
  tenantName: ["Tenant's name", "Name des Mieters", "Ім’я орендаря"],
  email: ["E-mail", "E-Mail", "Електронна пошта"],
  phone: ["Phone", "Telefon", "Телефон"],
  relation: ["Owner or tenant", "Eigentümer oder Mieter", "Власник чи орендар"],
  from: ["First day", "Erster Tag", "Перший день"],
  to: ["Last day", "Letzter Tag", "Останній день"],
});
