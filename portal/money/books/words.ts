import { words } from "../../language/language.ts";

export const t = words({
  closed: ["Closed periods", "Abgeschlossene Zeiträume", "Закриті періоди"],
  closeMore: ["Close further days", "Weitere Tage abschließen", "Закрити наступні дні"],
  closeHelp: [
    "The journal of these days then never changes, and this can't be undone. Money that is recorded later is booked on the first open day.",
    "Das Journal dieser Tage ändert sich danach nie mehr; das lässt sich nicht rückgängig machen. Später erfasstes Geld wird am ersten offenen Tag gebucht.",
    "Журнал за ці дні більше не зміниться, і скасувати це не можна. Кошти, записані пізніше, буде проведено першим відкритим днем.",
  ],
  agrees: [
    (on: string, sum: string) => `The books agree with the bank on ${on}: ${sum}`,
    (on, sum) => `Die Bücher stimmen am ${on} mit der Bank überein: ${sum}`,
    (on, sum) => `Облік збігається з банком на ${on}: ${sum}`,
  ],
  differs: [
    (on: string, bank: string, books: string) =>
      `On ${on}, the bank has ${bank} and the books have ${books}.`,
    (on, bank, books) => `Am ${on} zeigt die Bank ${bank}, die Bücher zeigen ${books}.`,
    (on, bank, books) => `На ${on} у банку ${bank}, а в обліку ${books}.`,
  ],
  noBalance: [
    (sum: string) =>
      `No statement gives a balance. Please check that the bank has ${sum} on this day, as the books do.`,
    (sum) =>
      `Kein Auszug nennt einen Saldo. Bitte prüfen Sie, ob die Bank an diesem Tag wie die Bücher ${sum} zeigt.`,
    (sum) =>
      `У жодній виписці немає залишку. Перевірте, чи в банку на цей день ${sum}, як в обліку.`,
  ],
  noLaterBalance: [
    "No statement confirms the days after that.",
    "Kein Auszug bestätigt die Tage danach.",
    "Наступні дні не підтверджено жодною випискою.",
  ],
  uncharged: [
    "These fees are not fully charged:",
    "Diese Beträge sind noch nicht vollständig berechnet:",
    "Ці внески нараховано не повністю:",
  ],
  imported: ["Imported charges", "Importierte Forderungen", "Імпортовані нарахування"],
  nothingOpen: [
    "No transfer waits, and all fees are charged.",
    "Keine Überweisung wartet, und alles ist berechnet.",
    "Жоден переказ не чекає, усі внески нараховано.",
  ],
  closeAnyway: [
    "Close despite these warnings",
    "Trotz dieser Hinweise abschließen",
    "Закрити попри ці попередження",
  ],
  lookFirst: [
    "The check has found something. Please read it first.",
    "Die Prüfung hat etwas gefunden. Bitte lesen Sie es zuerst.",
    "Перевірка дещо виявила. Спершу прочитайте це.",
  ],
  closedAnyway: [
    "Closed despite warnings",
    "Trotz Hinweisen abgeschlossen",
    "Закрито попри попередження",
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
  misdated: [
    "Closed days still count these mistakes, because an earlier version booked their reversals on a later day. The open days are right. Please tell your accountant.",
    "Abgeschlossene Tage enthalten noch diese Fehlbuchungen, weil eine frühere Version das Storno an einem späteren Tag gebucht hat. Die offenen Tage stimmen. Bitte informieren Sie Ihre Buchhaltung.",
    "Закриті дні досі містять ці помилки, бо попередня версія провела їх скасування пізнішою датою. Відкриті дні правильні. Повідомте свого бухгалтера.",
  ],
  reversedOn: [
    (day: string) => `undone on ${day}`,
    (day) => `zurückgenommen am ${day}`,
    (day) => `скасовано ${day}`,
  ],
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
