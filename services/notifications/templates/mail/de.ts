import { date, moment, money, slot, word } from "../words.ts";
import type { MailWords } from "./words.ts";

const DAY = "d. MMMM yyyy";

export const de: MailWords = {
  // The exclamation mark lets the next sentence begin with a capital letter.
  greeting: (name) => (name ? `Guten Tag, ${name}!` : "Guten Tag!"),
  labels: {
    building: "Haus",
    ticket: "Anliegen",
    place: "Ort",
    priority: "Priorität",
    solveBy: "Zu erledigen bis",
    deferredUntil: "Zurückgestellt bis",
    time: "Termin",
    price: "Preis",
    amount: "Betrag",
    purpose: "Wofür",
    period: "Zeitraum",
    invoice: "Rechnung",
    payee: "Empfänger",
    iban: "IBAN",
    reference: "Verwendungszweck",
    reason: "Grund",
  },
  priority: word({ low: "niedrig", high: "hoch", urgent: "dringend" }),
  when: slot("de", DAY, "Ihre Zeit"),
  at: moment("de", DAY),
  on: date("de", DAY),
  sum: money("de"),
  say: {
    thanksForReport: "Vielen Dank für Ihre Meldung. Wir halten Sie auf dem Laufenden.",
    reported: (name) => `${name || "Jemand aus dem Haus"} hat einen Mangel gemeldet.`,
    assignIt:
      "Bitte sehen Sie sich die Meldung an und sorgen Sie dafür, dass sie jemand übernimmt.",
    answerReporter: "Bitte schreiben Sie in der Meldung, wann Sie sich darum kümmern.",
    commented: (name) => `${name ?? "Jemand"} hat einen Kommentar geschrieben.`,
    answerInTicket:
      "Bitte antworten Sie in der Meldung, damit alle Beteiligten mitlesen können.",
    reopenBy: (time) =>
      `Besteht das Problem weiter, öffnen Sie die Meldung bitte bis zum ${time} Uhr wieder. Sonst wird sie automatisch abgeschlossen.`,
    catchUp:
      "Bitte kümmern Sie sich jetzt darum, oder schreiben Sie in der Meldung, warum es länger dauert.",
    payBooking: (sum, time) =>
      `Bitte bezahlen Sie ${sum} bis zum ${time} Uhr. Danach wird der Termin wieder frei.`,
    awaitApproval: "Wir schreiben Ihnen, sobald die Verwaltung entschieden hat.",
    cancelIfAway:
      "Wenn Sie nicht kommen können, stornieren Sie bitte, damit andere den Termin nutzen können.",
    bookAgain: "Sie können gern einen anderen Termin buchen.",
    approveBefore: (time) =>
      `Bitte stimmen Sie bis zum ${time} Uhr zu, oder lehnen Sie ab.`,
    refund: (sum) =>
      `Sie erhalten ${sum} zurück, auf demselben Weg, auf dem Sie bezahlt haben. Banken brauchen dafür einige Tage.`,
    creditNoteFollows:
      "Gab es eine Rechnung, finden Sie die Korrektur bei Ihren Rechnungen.",
    invoiceIsPaid: "Vielen Dank für Ihre Zahlung. Die Rechnung ist für Ihre Unterlagen.",
    invoiceIsDue: "Hier ist Ihre neue Rechnung.",
    transfer: (date) =>
      `Bitte überweisen Sie den Betrag bis zum ${date} und geben Sie den Verwendungszweck an.`,
    partlySettled: (sum) =>
      `${sum} davon sind bereits ausgeglichen; der Betrag unten ist der Rest.`,
    transferNow:
      "Bitte überweisen Sie den Betrag jetzt und geben Sie den Verwendungszweck an.",
    jobInvoiced: "Der Auftrag ist abgeschlossen.",
    jobCancelledWithFee:
      "Der Auftrag wurde abgesagt. Diese Rechnung betrifft den einbehaltenen Teil; was Sie darüber hinaus bezahlt haben, erhalten Sie zurück.",
    pdf: "Rechnung als PDF öffnen:",
    payAgain:
      "Ist der Betrag noch offen, versuchen Sie es bitte erneut oder zahlen Sie auf anderem Weg.",
    makeOffer: "Bitte machen Sie ein Angebot, oder lehnen Sie die Anfrage ab.",
    offerEnds: (time) => `Das Angebot gilt bis zum ${time} Uhr.`,
    customerPaysBy: (time) => `Für die Zahlung ist bis zum ${time} Uhr Zeit.`,
    jobOnAccount:
      "Der Auftrag ist gebucht. Das Haus bezahlt die Rechnung des Dienstleisters nach der Arbeit.",
    jobIsPaid:
      "Der Auftrag ist bezahlt und gebucht. Passt der Termin nicht mehr, schlagen Sie einen anderen vor.",
    acceptBy: (time) =>
      `Ohne Antwort bis zum ${time} Uhr gilt die Arbeit als abgenommen.`,
    decideCase: "Bitte lesen Sie den Text und entscheiden Sie, ob er stehen bleibt.",
  },
};
