import { words } from "../../language/language.ts";

export const t = words({
  closed: ["Closed periods", "Abgeschlossene Zeiträume", "Закриті періоди"],
  closeMore: ["Close further days", "Weitere Tage abschließen", "Закрити наступні дні"],
  closeHelp: [
    "The journal of these days then never changes, and this can't be undone. Money that is recorded later is booked on the first open day.",
    "Das Journal dieser Tage ändert sich danach nie mehr; das lässt sich nicht rückgängig machen. Später erfasstes Geld wird am ersten offenen Tag gebucht.",
    "Журнал за ці дні більше не зміниться, і скасувати це не можна. Кошти, записані пізніше, буде проведено першим відкритим днем.",
  ],
  stillOpen: [
    "Some transfers still wait for a decision.",
    "Einige Überweisungen warten noch auf eine Entscheidung.",
    "Деякі перекази ще чекають на рішення.",
  ],
  until: ["Last day to close", "Abschließen bis einschließlich", "Закрити до (включно)"],
  forGood: ["Close for good", "Endgültig abschließen", "Закрити остаточно"],
  journal: ["Journal (CSV)", "Journal (CSV)", "Журнал (CSV)"],
  anyDays: [
    "The journal of any days",
    "Journal für beliebige Tage",
    "Журнал за будь-які дні",
  ],
  from: ["First day", "Erster Tag", "Перший день"],
  to: ["Last day", "Letzter Tag", "Останній день"],
  export: ["Export", "Exportieren", "Експортувати"],
});

export const explain = words({
  PERIOD_CLOSED: [
    "These days are closed already.",
    "Diese Tage sind bereits abgeschlossen.",
    "Ці дні вже закрито.",
  ],
  PERIOD_NOT_OVER: [
    "Only days that have ended can be closed.",
    "Nur vergangene Tage lassen sich abschließen.",
    "Закрити можна лише дні, що минули.",
  ],
  PERIOD_UNBOOKED: [
    "A statement is still being booked. Please try again in a moment.",
    "Ein Auszug wird noch gebucht. Bitte versuchen Sie es gleich noch einmal.",
    "Виписка ще проводиться. Спробуйте трохи згодом.",
  ],
  PERIOD_BACKWARDS: [
    "The last day is before the first.",
    "Der letzte Tag liegt vor dem ersten.",
    "Останній день передує першому.",
  ],
  JOURNAL_TOO_LONG: [
    "There are too many lines. Please choose fewer days.",
    "Es sind zu viele Zeilen. Bitte wählen Sie weniger Tage.",
    "Рядків забагато. Оберіть менше днів.",
  ],
});
