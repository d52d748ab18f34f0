import { moment, money, slot, word } from "../words.ts";
import type { MarketTexts } from "./market.ts";

const PROVIDER = word({
  pending_review: "Ihr Profil wartet auf die Hausverwaltung",
  verified: "Sie sind geprüft und können Ihre Leistungen jetzt anbieten",
  rejected: "Ihr Profil wurde abgelehnt",
  suspended: "Sie sind gesperrt und erhalten keine neuen Aufträge",
  verified_in_part: "Sie können jetzt in weiteren Häusern arbeiten",
  rejected_in_part: "Einige Ihrer Häuser haben Ihr Profil abgelehnt",
  suspended_in_part: "Sie sind in einigen Ihrer Häuser gesperrt",
});
const QUOTE = word({
  offered: "ist wieder offen",
  declined: "wurde abgelehnt",
  withdrawn: "wurde zurückgezogen",
  expired: "ist abgelaufen",
  closed: "ist erledigt: Ein anderes Angebot wurde angenommen",
});
const JOB = word({
  in_progress: "hat begonnen",
  delivered: "ist erledigt: Bitte nehmen Sie die Arbeit ab oder verlangen Sie Änderungen",
  changes_requested: "muss nachgebessert werden",
  completed: "ist abgeschlossen",
  disputed: "ist strittig: Die Hausverwaltung entscheidet",
  cancelled: "wurde abgesagt",
});
const when = slot("de", "d. MMMM yyyy", "Ihre Zeit");
const at = moment("de", "d. MMMM yyyy");
const sum = money("de");
const because = (reason: string | null): string =>
  reason === null ? "" : `\n\nGrund: ${reason}`;

export const de: MarketTexts = {
  provider_to_review: ({ name }) => ({
    title: `${name ?? "Jemand"} möchte in Ihrem Haus arbeiten`,
    body: "Sehen Sie sich das Profil an und bestätigen Sie es, oder lehnen Sie es ab.",
  }),
  provider_status_changed: ({ status, reason }) => ({
    title: PROVIDER(status),
    body: reason === null ? "Näheres steht in Ihrem Profil." : `Grund: ${reason}`,
  }),
  document_expiring: ({ name, expiresAt, timeZone }) => ({
    title: `Ein Dokument läuft bald ab: ${name}`,
    body: `Fügen Sie vor dem ${at(expiresAt, timeZone)} ein neueres hinzu; ohne es erhalten Sie keine neuen Aufträge.`,
  }),
  quote_requested: ({ title, text }) => ({ title: `Neue Anfrage: ${title}`, body: text }),
  quote_offered: ({ title, price }) => ({
    title: `Ein Angebot für „${title}“: ${sum(price)}`,
    body: "Nehmen Sie es an, oder sagen Sie, was Ihnen lieber wäre.",
  }),
  quote_countered: ({ title, price }) => ({
    title: price
      ? `„${title}“: Ihr Kunde würde ${sum(price)} zahlen`
      : `„${title}“: Ihr Kunde hat einen Wunsch`,
    body: "Machen Sie ein neues Angebot, oder lassen Sie Ihres stehen.",
  }),
  quote_accepted: ({ title }) => ({
    title: `Ihr Angebot für „${title}“ wurde angenommen`,
    body: "Der Auftrag ist gebucht, sobald er bezahlt ist.",
  }),
  quote_status_changed: ({ title, status, reason }) => ({
    title: `Die Anfrage „${title}“ ${QUOTE(status)}`,
    body: reason === null ? "Es ist nichts zu tun." : `Grund: ${reason}`,
  }),
  job_booked: ({ title, ...time }) => ({ title: `Gebucht: ${title}`, body: when(time) }),
  job_move_proposed: ({ title, ...time }) => ({
    title: `Ein anderer Termin für „${title}“?`,
    body: `${when(time)}\n\nNehmen Sie ihn an, oder bleiben Sie beim gebuchten Termin.`,
  }),
  job_moved: ({ title, ...time }) => ({
    title: `Neuer Termin für „${title}“`,
    body: when(time),
  }),
  job_status_changed: ({ title, status, reason, ...time }) => ({
    title: `„${title}“ ${JOB(status)}`,
    body: when(time) + because(reason),
  }),
  job_to_decide: ({ title, reason, ...time }) => ({
    title: `Ein Streitfall wartet auf Ihre Entscheidung: ${title}`,
    body: when(time) + because(reason),
  }),
  listing_to_review: ({ title }) => ({
    title: `Eine Leistung wurde verborgen: ${title}`,
    body: "Die automatische Prüfung zweifelt an ihrem Text. Geben Sie sie frei, oder lassen Sie sie verborgen.",
  }),
  listing_status_changed: ({ title, to }) => ({
    title: `„${title}“ ist ${to === "hidden" ? "bis zur Prüfung verborgen" : "wieder sichtbar"}`,
    body:
      to === "hidden"
        ? "Ändern Sie den Text, oder warten Sie auf die Hausverwaltung."
        : "Bewohner finden sie wieder.",
  }),
  review_to_check: ({ title }) => ({
    title: `Eine Bewertung wurde verborgen: ${title}`,
    body: "Die automatische Prüfung zweifelt an ihrem Text. Geben Sie sie frei, oder lassen Sie sie verborgen.",
  }),
  review_status_changed: ({ title, to }) => ({
    title: `Ihre Bewertung zu „${title}“ ist ${to === "hidden" ? "bis zur Prüfung verborgen" : "wieder sichtbar"}`,
    body:
      to === "hidden"
        ? "Die Hausverwaltung sieht sie sich an."
        : "Andere können sie lesen.",
  }),
  payout_created: ({ paid, jobs }) => ({
    title: `${sum(paid)} sind auf dem Weg zu Ihrer Bank`,
    body: jobs === 1 ? "Für einen Auftrag." : `Für ${jobs} Aufträge.`,
  }),
  review_waiting: ({ title }) => ({
    title: `Sie wurden für „${title}“ bewertet`,
    body: "Sie sehen es, sobald Sie selbst eine Bewertung geschrieben haben, oder in einer Woche.",
  }),
};
