import { words } from "../language/language.ts";

export const t = words({
  documents: ["Documents", "Dokumente", "Документи"],
  none: [
    "There are no documents yet.",
    "Es gibt noch keine Dokumente.",
    "Документів ще немає.",
  ],
  add: ["Add a document", "Dokument hinzufügen", "Додати документ"],
  file: ["File", "Datei", "Файл"],
  fileHelp: [
    "A PDF or a picture, up to 10 MB.",
    "Ein PDF oder ein Bild, bis 10 MB.",
    "PDF або зображення, до 10 МБ.",
  ],
  title: ["Title", "Titel", "Назва"],
  kind: ["Kind", "Art", "Вид"],
  audience: ["Who can read it", "Wer es lesen kann", "Хто може читати"],
  description: ["Description", "Beschreibung", "Опис"],
  changed: ["Last changed", "Zuletzt geändert", "Остання зміна"],
  download: ["Download", "Herunterladen", "Завантажити"],
  replace: ["Upload a new version", "Neue Fassung hochladen", "Додати нову версію"],
  removeWarning: [
    "The document is deleted with all its versions.",
    "Das Dokument wird mit allen Fassungen gelöscht.",
    "Документ буде видалено з усіма версіями.",
  ],
});

export const kinds = words({
  other: ["Document", "Dokument", "Документ"],
  house_rules: ["House rules", "Hausordnung", "Правила будинку"],
  minutes: ["Minutes", "Protokoll", "Протокол"],
  manual: ["Manual", "Anleitung", "Інструкція"],
  contract: ["Contract", "Vertrag", "Договір"],
});

export const audiences = words({
  residents: ["All residents", "Alle Bewohner", "Усі мешканці"],
  owners: ["Owners", "Eigentümer", "Власники"],
  managers: ["Management", "Verwaltung", "Управителі"],
});
