/** The API's sentences about a file, by how they begin, in words for people. Rare ones stay as they are. */
import { words } from "../language/language.ts";

const reasons: Readonly<Record<string, string>> = words({
  "its heading is not known": [
    "This heading is not known.",
    "Diese Überschrift ist unbekannt.",
    "Цей заголовок невідомий.",
  ],
  "it has no heading": ["It has no heading.", "Ohne Überschrift.", "Без заголовка."],
  "another column is read as": [
    "Another column is read instead.",
    "Stattdessen wird eine andere Spalte gelesen.",
    "Натомість зчитується інший стовпець.",
  ],
  "stands above the header": [
    "stands above the headings",
    "steht über den Überschriften",
    "стоїть над заголовками",
  ],
  "repeats the header": [
    "repeats the headings",
    "wiederholt die Überschriften",
    "повторює заголовки",
  ],
  "is a sum": ["is a sum", "ist eine Summe", "це підсумок"],
  "is a balance": ["is a balance", "ist ein Kontostand", "це залишок"],
  "is a remark": ["is a remark", "ist eine Anmerkung", "це примітка"],
  "is a footer": [
    "is a footer. If it is a flat, give it a floor or a share.",
    "ist eine Fußzeile. Wenn es eine Wohnung ist, tragen Sie Etage oder Anteil ein.",
    "це підпис під таблицею. Якщо це квартира, вкажіть поверх або частку.",
  ],
  "is a subheading": [
    "is a subheading",
    "ist eine Zwischenüberschrift",
    "це підзаголовок",
  ],
  "is hidden": ["is hidden", "ist ausgeblendet", "приховано"],
  "is not the sheet": ["is not read", "wird nicht gelesen", "не зчитується"],
  "has nothing in the columns": [
    "has nothing in the columns that are read",
    "ist in den gelesenen Spalten leer",
    "порожній у стовпцях, які зчитуються",
  ],
  "says that nobody lives there": [
    "says that nobody lives there",
    "besagt, dass dort niemand wohnt",
    "вказує, що там ніхто не живе",
  ],
  "names a floor without a number": [
    "the floor has no number",
    "die Etage hat keine Nummer",
    "поверх не має номера",
  ],
  "is the address of another person": [
    "belongs to somebody else in this flat, so this person is listed without it",
    "gehört schon jemand anderem in dieser Wohnung; die Person wird ohne sie eingetragen",
    "належить іншій особі в цій квартирі, тому людину внесено без неї",
  ],
  "does not change the residency": [
    "changes nothing for somebody who has joined; change it on their page",
    "ändert nichts bei Personen, die schon dabei sind; ändern Sie es auf deren Seite",
    "нічого не змінює для того, хто вже приєднався; змініть це на сторінці особи",
  ],
  "is missing": [
    "no column was found for this. Choose it below.",
    "dafür wurde keine Spalte gefunden. Wählen Sie sie unten aus.",
    "для цього не знайдено стовпця. Оберіть його нижче.",
  ],
  "may be the owner's or the tenant's": [
    "may be the owner's or the tenant's. Use one line for each, or leave the column out.",
    "kann zum Eigentümer oder zum Mieter gehören. Verwenden Sie je eine Zeile, oder lassen Sie die Spalte weg.",
    "може стосуватися власника або орендаря. Зробіть окремі рядки або пропустіть стовпець.",
  ],
  "may be ": [
    "several columns fit. Leave out all but one below.",
    "mehrere Spalten passen. Lassen Sie unten alle bis auf eine weg.",
    "підходить кілька стовпців. Залиште нижче лише один.",
  ],
  "may have decimal places": [
    "can be read in two ways. Say below how numbers are written.",
    "ist mehrdeutig. Geben Sie unten an, wie Zahlen geschrieben sind.",
    "можна прочитати двояко. Вкажіть нижче, як записано числа.",
  ],
  "must be a date that can be read in one way": [
    "can be read in two ways. Say below how dates are written.",
    "ist mehrdeutig. Geben Sie unten an, wie Daten geschrieben sind.",
    "можна прочитати двояко. Вкажіть нижче, як записано дати.",
  ],
  "must be a date,": [
    "must be a date, such as 31.3.2026",
    "muss ein Datum sein, etwa 31.3.2026",
    "має бути датою, наприклад 31.3.2026",
  ],
  "must name the sheet": [
    "The file has several sheets. Choose one below.",
    "Die Datei hat mehrere Blätter. Wählen Sie unten eines aus.",
    "У файлі кілька аркушів. Оберіть один нижче.",
  ],
  "is required, because the file is neither": [
    "The file's characters are unclear. Choose them below, or save it as .xlsx.",
    "Der Zeichensatz ist unklar. Wählen Sie ihn unten aus, oder speichern Sie die Datei als .xlsx.",
    "Кодування файлу невідоме. Оберіть його нижче або збережіть файл як .xlsx.",
  ],
  "is not an e-mail address": [
    "is no e-mail address",
    "ist keine E-Mail-Adresse",
    "це не електронна адреса",
  ],
  "must be a number with its country code": [
    "is no phone number; write it as +49 30 901820",
    "ist keine Telefonnummer; schreiben Sie sie wie +49 30 901820",
    "це не номер телефону; запишіть його як +380 44 1234567",
  ],
  "It is not CAMT.052, CAMT.053, CAMT.054 or MT940. As a table: The table must have": [
    "No column with the day was found. If this is the bank's export, choose its columns below.",
    "Es wurde keine Spalte mit dem Tag gefunden. Wenn dies der Export der Bank ist, wählen Sie unten die Spalten aus.",
    "Не знайдено стовпця з датою. Якщо це виписка банку, оберіть стовпці нижче.",
  ],
  "The table must have a column of amounts": [
    "No column with the amounts was found. Choose it below.",
    "Es wurde keine Spalte mit den Beträgen gefunden. Wählen Sie sie unten aus.",
    "Не знайдено стовпця із сумами. Оберіть його нижче.",
  ],
  "No amount has a minus": [
    "No amount has a minus, but a column may mark debits. Choose it below as the direction, or leave it out.",
    "Kein Betrag hat ein Minus, aber eine Spalte könnte Abbuchungen kennzeichnen. Wählen Sie sie unten als Richtung, oder lassen Sie sie weg.",
    "Жодна сума не має мінуса, але один стовпець може позначати списання. Оберіть його нижче як напрям або пропустіть.",
  ],
  "must be owner, tenant or family": [
    "must be owner, tenant or family",
    "muss Eigentümer, Mieter oder Familie sein",
    "має бути: власник, орендар або сім’я",
  ],
  "is required without an e-mail address": [
    "is needed where there is no e-mail address",
    "wird gebraucht, wenn die E-Mail-Adresse fehlt",
    "потрібне, якщо немає електронної адреси",
  ],
  "must be debt or credit": [
    "must be debt or credit",
    "muss Soll oder Haben sein",
    "має бути: борг або переплата",
  ],
  "has no amount": ["has no amount", "hat keinen Betrag", "не має суми"],
  "must not be below 0": [
    "must not be below 0",
    "darf nicht negativ sein",
    "не може бути менше нуля",
  ],
  "must be an amount in": [
    "is no amount in the building's currency",
    "ist kein Betrag in der Währung des Hauses",
    "це не сума у валюті будинку",
  ],
  "does not name one unit": [
    "is no flat of this building",
    "ist keine Wohnung dieses Hauses",
    "такої квартири в будинку немає",
  ],
  "does not name one payer": [
    "does not fit exactly one payer of this flat. Correct the name, or add the person to the building's list.",
    "passt nicht zu genau einem Zahler dieser Wohnung. Berichtigen Sie den Namen, oder tragen Sie die Person in die Hausliste ein.",
    "не відповідає рівно одному платникові цієї квартири. Виправте ім’я або додайте особу до списку будинку.",
  ],
  "has no known payer": [
    "has no known payer on that day",
    "hat an diesem Tag keinen bekannten Zahler",
    "не має відомого платника на цей день",
  ],
  "has a balance of the same payer": [
    "has a balance of the same payer in an earlier line",
    "hat schon in einer früheren Zeile einen Saldo desselben Zahlers",
    "уже має сальдо того самого платника в попередньому рядку",
  ],
  "differs from an earlier row": [
    "differs from an earlier line",
    "weicht von einer früheren Zeile ab",
    "відрізняється від попереднього рядка",
  ],
  "is before the first day": [
    "is before the first day",
    "liegt vor dem ersten Tag",
    "раніше за перший день",
  ],
});

export const translated = (text: string): string =>
  Object.entries(reasons).find(([start]) => text.startsWith(start))?.[1] ?? text;
