import { words } from "../language/language.ts";

export const t = words({
  file: ["File", "Datei", "Файл"],
  howRead: ["How the file is read", "So wird die Datei gelesen", "Як зчитується файл"],
  readAs: [
    (column: string) => `Read “${column}” as`,
    (column) => `„${column}“ lesen als`,
    (column) => `Зчитувати «${column}» як`,
  ],
  notRead: ["Not read", "Nicht gelesen", "Не зчитується"],
  ignore: ["Leave out", "Weglassen", "Пропустити"],
  line: [(n: string) => `Line ${n}`, (n) => `Zeile ${n}`, (n) => `Рядок ${n}`],
  column: [(n: string) => `Column ${n}`, (n) => `Spalte ${n}`, (n) => `Стовпець ${n}`],
  headerLine: ["Line of the headings", "Zeile der Überschriften", "Рядок заголовків"],
  headerLineHelp: [
    "0 if there is none.",
    "0, wenn es keine gibt.",
    "0, якщо його немає.",
  ],
  choose: ["Please choose", "Bitte wählen", "Оберіть"],
  sheet: ["Sheet", "Blatt", "Аркуш"],
  encoding: ["Characters of the file", "Zeichensatz der Datei", "Кодування файлу"],
  decimalMark: [
    "How are numbers written?",
    "Wie sind Zahlen geschrieben?",
    "Як записано числа?",
  ],
  dateOrder: [
    "Which day is 04/05/2026?",
    "Welcher Tag ist 04/05/2026?",
    "Який день означає 04/05/2026?",
  ],
  dayFirst: ["4 May", "4. Mai", "4 травня"],
  monthFirst: ["5 April", "5. April", "5 квітня"],
  country: [
    "Country of the phone numbers, such as DE",
    "Land der Telefonnummern, etwa DE",
    "Країна телефонних номерів, наприклад UA",
  ],
  shareFactor: [
    "Multiply the shares by",
    "Anteile multiplizieren mit",
    "Помножити частки на",
  ],
  check: ["Check again", "Erneut prüfen", "Перевірити ще раз"],
  faults: [
    "Nothing is imported yet. Please settle this below, or correct the file and choose it again:",
    "Noch ist nichts importiert. Bitte klären Sie dies unten, oder korrigieren Sie die Datei und wählen Sie sie erneut:",
    "Ще нічого не імпортовано. З’ясуйте це нижче або виправте файл і оберіть його знову:",
  ],
  leftOut: [
    (n: number) => `Left out: ${n}`,
    (n) => `Weggelassen: ${n}`,
    (n) => `Пропущено: ${n}`,
  ],
  preview: [
    (file: string) => `What ${file} will change`,
    (file) => `Was ${file} ändern wird`,
    (file) => `Що змінить ${file}`,
  ],
  skip: [
    "Skip the lines with errors",
    "Fehlerhafte Zeilen überspringen",
    "Пропустити рядки з помилками",
  ],
});
