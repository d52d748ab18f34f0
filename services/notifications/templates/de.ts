import { dangerTexts } from "./danger.ts";
import { de as mail } from "./mail/de.ts";
import { de as market } from "./market/de.ts";
import type { Catalogue } from "./templates.ts";
import { VISIT_TEXTS } from "./visit-texts.ts";
import { lines, word } from "./words.ts";

const STATUS = word({
  open: "wieder offen",
  in_progress: "in Arbeit",
  deferred: "zurückgestellt",
  resolved: "gelöst",
  closed: "abgeschlossen",
  cancelled: "abgebrochen",
});
const ROLE = word({
  manager: "Verwalter",
  staff: "Hausbetreuung",
  provider: "Dienstleister",
});
const FACTOR = word({
  enabled: "Ab jetzt braucht die Anmeldung einen Code Ihrer Authenticator-App.",
  disabled: "Für die Anmeldung genügt Ihr Passwort.",
  reset:
    "Die Administration hat ihn ausgeschaltet. Melden Sie sich mit dem Passwort an und richten Sie ihn neu ein.",
});
/** Why a plan can't be charged. */
const UNCHARGED = word({
  SHARES_NOT_WHOLE: "Die Anteile aller Einheiten ergeben nicht 100 %.",
  SHARE_MISSING: "Eine Einheit hat keinen Anteil.",
  AREA_MISSING: "Die Fläche einer Einheit ist nicht bekannt.",
  PLAN_WITHOUT_UNITS: "Das Gebäude hat keine Einheiten.",
});
/** Why a webhook is disabled. */
const UNHEARD = word({
  gone: "Er hat geantwortet, dass es ihn nicht mehr gibt (410).",
  failing:
    "Eine Nachricht konnte einen Tag lang nicht zugestellt werden, und auch keine spätere.",
  owner_not_manager: "Sie verwalten eines seiner Häuser nicht mehr.",
  key_ended:
    "Er wurde mit einem API-Schlüssel eingerichtet, der widerrufen oder abgelaufen ist.",
  secret_exposed:
    "Sein Geheimnis kennt jemand, der keinen Zugang mehr hat. Erzeugen Sie ein neues.",
});
const REASON = word({
  rejected: "Ihr Antrag wurde abgelehnt.",
  ended: "Ihr Wohnverhältnis ist beendet.",
  revoked: "Ihr Wohnverhältnis wurde widerrufen.",
});
const CHANNEL = word({
  email: "Ihre E-Mail-Adresse",
  sms: "Ihre Telefonnummer",
  push: "Ihr Gerät",
});
const SHOWN = word({
  visible: "wieder sichtbar",
  hidden: "bis zur Prüfung verborgen",
  removed: "entfernt",
});
const CONTENT = word({
  post: "Ein Beitrag",
  comment: "Ein Kommentar",
  message: "Eine Nachricht",
});
const SOURCE = word({
  flags: "Bewohner haben es gemeldet.",
  ai: "Die automatische Prüfung hat es gemeldet.",
  revision: "Es wurde nach einer Entscheidung geändert.",
});
const UNASSIGNED = word({
  by_staff: "Die Zuweisung wurde aufgehoben. Bitte weisen Sie die Meldung neu zu.",
  role_ended:
    "Wer daran gearbeitet hat, gehört nicht mehr zum Team. Bitte weisen Sie die Meldung neu zu.",
  account_deleted:
    "Wer daran gearbeitet hat, hat das Konto gelöscht. Bitte weisen Sie die Meldung neu zu.",
});
const CLOCK = word({ first_response: "Die erste Antwort", solution: "Die Lösung" });
const BOOKING = word({
  pending_payment: "wartet auf die Zahlung",
  pending_approval: "wartet auf Zustimmung",
  confirmed: "ist bestätigt",
  rejected: "wurde abgelehnt",
  expired: "ist abgelaufen",
  no_show: "wurde freigegeben: Niemand ist gekommen",
  completed: "ist abgeschlossen",
});
const FAILED = word({
  refused: "Die Bank hat die Zahlung abgelehnt.",
  declined: "Die Bank hat die Karte zu oft abgelehnt.",
  expired: "Es wurde nicht rechtzeitig bezahlt.",
  cancelled: "Die Zahlung wurde abgebrochen.",
});
const DISPUTE = word({
  opened: "Die Bank hat das Geld bis zur Entscheidung zurückgeholt.",
  won: "Es wurde für das Haus entschieden: Das Geld ist wieder da.",
  lost: "Es wurde für den Zahler entschieden: Das Geld ist weg.",
});
const INQUIRY = word({
  opened:
    "Die Bank fragt nur nach und hat kein Geld zurückgeholt. Antworten Sie beim Zahlungsdienst.",
  won: "Die Nachfrage der Bank ist erledigt. Es wurde kein Geld zurückgeholt.",
});
const whyReturned = (isBounce: boolean): string =>
  isBounce
    ? "Die Bank hat die Lastschrift zurückgegeben."
    : "Die Bank hat das Geld nach einer Anfechtung zurückgeholt.";
const { when, at, on, sum } = mail;
const someone = (name: string | null): string => name ?? "Ein früherer Bewohner";
const among = (building: string | null): string =>
  `Sie finden es bei den Dokumenten von ${building ?? "Ihrem Haus"}.`;

export const de: Catalogue = {
  texts: {
    ...dangerTexts.de,
    ...market,
    ...VISIT_TEXTS.de,
    welcome: ({ displayName }) => ({
      title: `Willkommen, ${displayName}`,
      body: "Hier melden Sie Mängel und lernen Ihre Nachbarn kennen. Fehlt Ihre Wohnung noch, hat Ihre Verwaltung einen Code für Sie.",
    }),
    verify_email: ({ displayName, link, token, expiresAt, timeZone }) => ({
      title: "Bestätigen Sie Ihre E-Mail-Adresse",
      body: `Guten Tag ${displayName},\n\nbestätigen Sie Ihre E-Mail-Adresse mit diesem Link bis zum ${at(expiresAt, timeZone)} Uhr:\n\n${link}\n\noder mit diesem Code:\n\n${token}\n\nWenn Sie sich nicht registriert haben, ignorieren Sie diese E-Mail.`,
    }),
    reset_password: ({ displayName, link, token, expiresAt, timeZone }) => ({
      title: "Setzen Sie ein neues Passwort",
      body: `Guten Tag ${displayName},\n\nsetzen Sie mit diesem Link bis zum ${at(expiresAt, timeZone)} Uhr ein neues Passwort:\n\n${link}\n\noder mit diesem Code:\n\n${token}\n\nWenn Sie das nicht angefordert haben, ignorieren Sie diese E-Mail: Es hat sich nichts geändert.`,
    }),
    email_change_old: ({ displayName, email, link, expiresAt, timeZone }) => ({
      title: "E-Mail-Adresse ändern?",
      body:
        link === null
          ? `Guten Tag ${displayName},\n\ndie Adresse Ihres Kontos wird ${email}: Der Administration wurde gesagt, dass Sie hier nicht mehr lesen können.\n\nWenn das nicht stimmt, ändern Sie Ihr Passwort und sagen Sie es gleich Ihrer Hausverwaltung.`
          : `Guten Tag ${displayName},\n\ndie Adresse Ihres Kontos soll künftig ${email} sein. Stimmen Sie mit diesem Link bis zum ${at(expiresAt, timeZone)} Uhr zu:\n\n${link}\n\nDie neue Adresse bekommt einen eigenen Link; beide sind nötig.\n\nWenn Sie das nicht waren, öffnen Sie den Link nicht und ändern Sie Ihr Passwort: Jemand kennt es.`,
    }),
    email_change_new: ({ displayName, link, expiresAt, timeZone }) => ({
      title: "Neue E-Mail-Adresse bestätigen",
      body: `Guten Tag ${displayName},\n\ndies soll die Adresse Ihres Kontos werden. Bestätigen Sie sie mit diesem Link bis zum ${at(expiresAt, timeZone)} Uhr:\n\n${link}\n\nDie alte Adresse bekommt einen eigenen Link; beide sind nötig.\n\nWenn Sie davon nichts wissen, ignorieren Sie diese E-Mail.`,
    }),
    second_factor_changed: ({ change }) => ({
      title: "Der zweite Faktor Ihres Kontos wurde geändert",
      body: `${FACTOR(change)} Wenn Sie das nicht waren, fordern Sie sofort ein neues Passwort an.`,
    }),
    webhook_disabled: ({ host, reason }) => ({
      title: `Ihr Webhook bei ${host} ist abgeschaltet`,
      body: `${UNHEARD(reason)} Es werden keine Ereignisse mehr dorthin gesendet. Schalten Sie ihn wieder ein, wenn er bereit ist.`,
    }),
    already_registered: ({ displayName }) => ({
      title: "Sie haben bereits ein Konto",
      body: `Guten Tag ${displayName},\n\njemand hat sich gerade mit Ihrer E-Mail-Adresse registriert. Sie haben bereits ein Konto: Melden Sie sich damit an, oder fordern Sie ein neues Passwort an, wenn Sie Ihres vergessen haben.\n\nWenn Sie das nicht waren, ignorieren Sie diese E-Mail: Es hat sich nichts geändert.`,
    }),
    invitation: ({ building, unit, link, expiresAt, timeZone }) => ({
      title: `Willkommen in ${building}`,
      body: `Guten Tag,\n\ndie Verwaltung von ${building} lädt Sie ein, auch online dabei zu sein: ${unit} ist dort Ihre Wohnung. Melden Sie Schäden, lesen Sie Aushänge, buchen Sie gemeinsame Räume.\n\nNehmen Sie mit diesem Link bis zum ${at(expiresAt, timeZone)} Uhr an:\n\n${link}\n\nWenn Sie dort nicht wohnen, ignorieren Sie diese E-Mail.`,
    }),
    staff_invitation: ({ building, role, link, expiresAt, timeZone }) => ({
      title: `Mitarbeit in ${building}`,
      body: `Guten Tag,\n\ndie Verwaltung von ${building} lädt Sie als ${ROLE(role)} ein: Sie sehen, was dort gemeldet wird, und können antworten.\n\nNehmen Sie mit diesem Link bis zum ${at(expiresAt, timeZone)} Uhr an:\n\n${link}\n\nWenn Sie davon nichts wissen, ignorieren Sie diese E-Mail.`,
    }),
    address_dead: ({ channel, address }) => ({
      title: `Wir erreichen ${CHANNEL(channel)} nicht`,
      body: `${address} nimmt keine Nachrichten mehr an, deshalb senden wir nicht mehr dorthin. Bitte berichtigen Sie das in Ihrem Profil.`,
    }),
    building_assigned: ({ building }) => ({
      title: `Sie verwalten ${building}`,
      body: "Legen Sie die Wohnungen an und geben Sie Codes aus, damit Bewohner beitreten können.",
    }),
    deputy_named: ({ name, buildings, from, to, timeZone }) => ({
      title: `Sie vertreten die Verwaltung: ${buildings}`,
      body: `Vom ${at(from, timeZone)} bis ${at(to, timeZone)} haben Sie die Rechte der Verwaltung und erhalten deren Benachrichtigungen. Eingetragen von: ${name ?? "Verwaltung"}.`,
    }),
    deputy_ended: ({ name, buildings }) => ({
      title: `Die Vertretung ist beendet: ${buildings}`,
      body: `${name ?? "Die Vertretung"} vertritt die Verwaltung nicht mehr. Zugewiesene Meldungen gehen an das Team zurück.`,
    }),
    claim_to_decide: ({ name, unit }) => ({
      title: "Ein Antrag wartet auf Ihre Entscheidung",
      body: `${name ?? "Jemand"} gibt an, in ${unit ?? "Ihrem Haus"} zu wohnen. Bestätigen Sie den Antrag oder lehnen Sie ihn ab.`,
    }),
    residency_offered: ({ unit, building }) => ({
      title: `${unit} in ${building} wartet auf Sie`,
      body: "Die Verwaltung hat Sie eingetragen. Übernehmen Sie die Wohnung in der App, ein Code ist nicht nötig.",
    }),
    residency_planned: ({ building, from }) => ({
      title: `Sie ziehen am ${on(from, "UTC")} in ${building} ein`,
      body: "Von diesem Tag an können Sie Schäden melden und sehen, was im Haus geschieht.",
    }),
    resident_verified: ({ building, unit }) => ({
      title: building ? `Willkommen in ${building}` : "Ihr Wohnsitz ist bestätigt",
      body: `Ihr Wohnsitz ist bestätigt${unit ? `: ${unit}` : ""}. Sie können jetzt Mängel melden und sehen, was in Ihrem Haus geschieht.`,
    }),
    resident_unverified: ({ reason, unit, explanation, stays }) => ({
      title: unit ? `${unit}: ${REASON(reason)}` : REASON(reason),
      body: lines(
        explanation && `Grund: ${explanation}`,
        stays && "Sie wohnen weiter im Haus: Ihre Nachrichten und Buchungen bleiben.",
        "Fragen Sie Ihre Hausverwaltung, wenn das nicht stimmt.",
      ),
    }),
    ticket_created: ({ number, title }) => ({
      title: `Meldung ${number} eingegangen: ${title}`,
      body: "Ihre Meldung ist da; wir informieren Sie über jeden Schritt.",
    }),
    ticket_reported: ({ number, title, priority, name }) => ({
      title: `Neue Meldung ${number}: ${title}`,
      body: `${name || "Ein Bewohner"} hat einen Mangel gemeldet. Priorität: ${mail.priority(priority)}.`,
    }),
    ticket_assigned: ({ number }) => ({
      title: `Meldung ${number} wurde Ihnen zugewiesen`,
      body: "Öffnen Sie sie, um zu sehen, was zu tun ist.",
    }),
    ticket_unassigned: ({ number, reason }) => ({
      title: `Niemand arbeitet mehr an Meldung ${number}`,
      body: UNASSIGNED(reason),
    }),
    ticket_overdue: ({ number, clock, dueAt, timeZone }) => ({
      title: `Meldung ${number} ist überfällig`,
      body: `${CLOCK(clock)} war fällig: ${at(dueAt, timeZone)}.`,
    }),
    ticket_commented: ({ number, name }) => ({
      title: `Neuer Kommentar zu Meldung ${number}`,
      body: `${name ? `Von ${name}. ` : ""}Öffnen Sie die Meldung, um ihn zu lesen und zu beantworten.`,
    }),
    ticket_status_changed: ({ number, to, reason, resolution }) => ({
      title: `Meldung ${number} ist ${STATUS(to)}`,
      body:
        lines(
          resolution && `Was getan wurde: ${resolution}`,
          reason && `Grund: ${reason}`,
        ) || "Es gibt Neues zu Ihrer Meldung.",
    }),
    ticket_merged: ({ number, into }) => ({
      title: `Meldung ${number} wird zusammen mit Meldung ${into} bearbeitet`,
      body: "Andere haben dasselbe gemeldet. Wir informieren Sie über jeden Schritt.",
    }),
    incident_resolved: ({ title, text }) => ({ title: `Behoben: ${title}`, body: text }),
    emergency: ({ building, title, text }) => ({
      title: `NOTFALL: ${title}`,
      body: text,
      email: `${text}\n\nGesendet an alle in ${building ?? "Ihrem Haus"}.`,
      sms: `NOTFALL: ${title}. ${text}`,
    }),
    announcement: ({ building, title, text }) => ({
      title,
      body: text,
      email: `${text}\n\nEine Mitteilung der Verwaltung von ${building ?? "Ihrem Haus"}.`,
    }),
    document_published: ({ building, title, text, isNew }) => ({
      title: isNew ? `Neues Dokument: ${title}` : `Neue Fassung: ${title}`,
      body: text ?? among(building),
      email: [text, among(building)].filter((part) => part !== null).join("\n\n"),
    }),
    post_created: ({ title, text }) => ({ title: `Neuer Beitrag: ${title}`, body: text }),
    post_status_changed: ({ title, to }) => ({
      title: `Ihr Beitrag ist ${SHOWN(to)}`,
      body: `Es geht um Ihren Beitrag „${title}“.`,
    }),
    comment_created: ({ name, title, text }) => ({
      title: `${someone(name)} hat „${title}“ kommentiert`,
      body: text,
    }),
    comment_status_changed: ({ to }) => ({
      title: `Ihr Kommentar ist ${SHOWN(to)}`,
      body: "Bei Fragen wenden Sie sich bitte an Ihre Hausverwaltung.",
    }),
    mention_created: ({ name, title }) => ({
      title: `${someone(name)} hat Sie erwähnt`,
      body: `In „${title}“.`,
    }),
    message_sent: ({ name, text }) => ({
      title: `Nachricht von ${name ?? "einem früheren Bewohner"}`,
      body: text,
    }),
    message_status_changed: ({ to }) => ({
      title: `Ihre Nachricht ist ${SHOWN(to)}`,
      body: "Bei Fragen wenden Sie sich bitte an Ihre Hausverwaltung.",
    }),
    silenced: ({ until, reason, timeZone }) => ({
      title: `Sie können bis ${at(until, timeZone)} in Ihrem Haus nichts schreiben`,
      body: `Grund: ${reason}\n\nSie können weiterhin alles lesen und Probleme melden. Bei Fragen wenden Sie sich an Ihre Hausverwaltung.`,
    }),
    moderation_case_created: ({ contentType, source }) => ({
      title: `${CONTENT(contentType)} wartet auf Ihre Entscheidung`,
      body: SOURCE(source),
    }),
    booking_created: ({ resource, status, ...time }) => ({
      title: `Ihre Buchung „${resource}“ ${BOOKING(status)}`,
      body: when(time),
    }),
    booking_to_approve: ({ resource, ...time }) => ({
      title: `Eine Buchung „${resource}“ wartet auf Ihre Zustimmung`,
      body: when(time),
    }),
    booking_series_created: ({ resource, status, count, lastAt, ...time }) => ({
      title: `Ihre ${count} Buchungen „${resource}“: jede ${BOOKING(status)}`,
      body: `Die erste: ${when(time)}\nDie letzte: ${at(lastAt, time.timeZone)}`,
    }),
    booking_offered: ({ resource, until, ...time }) => ({
      title: `„${resource}“ ist frei geworden: jetzt buchen`,
      body: `${when(time)}\n\nDie Zeit ist bis ${at(until, time.timeZone)} für Sie reserviert. Danach geht sie an die nächste Person auf der Warteliste.`,
    }),
    booking_status_changed: ({ resource, status, reason, ...time }) => ({
      title: `Ihre Buchung „${resource}“ ${BOOKING(status)}`,
      body: reason === null ? when(time) : `${when(time)}\n\nGrund: ${reason}`,
    }),
    booking_moved: ({ resource, ...time }) => ({
      title: `Ihre Buchung „${resource}“ wurde verschoben`,
      body: `Neue Zeit: ${when(time)}`,
    }),
    invoice_issued: ({ number, total, status, dueAt, timeZone }) => {
      const credit = `Von Ihrer Rechnung wurden ${sum(total)} zurückgenommen.`;
      const due =
        dueAt === null ? "" : `Bitte bezahlen Sie sie bis ${on(dueAt, timeZone)}.`;
      const body =
        status === "credit_note"
          ? credit
          : status === "paid"
            ? "Sie ist bezahlt: Es ist nichts mehr zu tun."
            : due;
      const title =
        status === "credit_note"
          ? `Rechnungskorrektur ${number}`
          : `Rechnung ${number} über ${sum(total)}`;
      return { title, body };
    },
    invoice_overdue: ({ number, rest, fee, dueAt, timeZone }) => {
      const late = `${sum(rest)} waren am ${on(dueAt, timeZone)} fällig und sind noch nicht eingegangen. Wenn Sie in den letzten Tagen bezahlt haben, ist nichts zu tun.`;
      const body = fee
        ? `${late}\n\nFür diese Erinnerung berechnen wir eine Gebühr von ${sum(fee)}; Sie erhalten dafür eine eigene Rechnung.`
        : late;
      return {
        title: `Zahlungserinnerung: Rechnung ${number}`,
        body,
      };
    },
    fees_charged: ({ plan, period, invoices, total, isIssued, open }) => ({
      title: isIssued
        ? `${plan} ${period} wurde berechnet`
        : `${plan} ${period}: Entwürfe warten auf Sie`,
      body: lines(
        isIssued
          ? `Gestellte Rechnungen: ${invoices}, zusammen ${sum(total)}.`
          : `Entwürfe zum Durchsehen und Stellen: ${invoices}, zusammen ${sum(total)}.`,
        open > 0 &&
          `Einheiten mit Tagen, für die niemand bekannt ist, der zahlen könnte: ${open}.`,
      ),
    }),
    fees_outdated: ({ invoices }) => ({
      title: "Hausgeld muss korrigiert werden",
      body: `Rechnungen mit Tagen, die nach einem Eigentümer- oder Mieterwechsel nicht zum Zahler gehören: ${invoices}.\n\nBitte tragen Sie ein, wer nachfolgt, und bestätigen Sie dann die Korrekturen. Die Rechnungen werden storniert und die Tage den richtigen Personen berechnet.`,
    }),
    fees_blocked: ({ plan, period, code }) => ({
      title: `${plan} ${period} konnte nicht berechnet werden`,
      body: `${UNCHARGED(code)}\n\nEs wird jeden Morgen erneut versucht.`,
    }),
    booking_cancelled: ({ resource, reason, refund, ...time }) => ({
      title: `Ihre Buchung „${resource}“ wurde storniert`,
      body: lines(
        when(time),
        reason && `Grund: ${reason}`,
        refund && `Sie erhalten ${sum(refund)} zurück.`,
      ),
    }),
    payment_succeeded: ({ paid }) => ({
      title: `Wir haben ${sum(paid)} erhalten`,
      body: "Vielen Dank für Ihre Zahlung.",
    }),
    payment_disputed: ({ disputed, status, isInquiry }) => ({
      title: `Eine Zahlung über ${sum(disputed)} wird angefochten`,
      body: isInquiry ? INQUIRY(status) : DISPUTE(status),
    }),
    payment_returned: ({ returned, isBounce }) => ({
      title: `Ihre Zahlung über ${sum(returned)} wurde zurückgebucht`,
      body: `${whyReturned(isBounce)} Der Betrag ist wieder offen. Bitte zahlen Sie ihn auf einem anderen Weg.`,
    }),
    resident_payment_returned: ({ returned, isBounce }) => ({
      title: `Eine Zahlung über ${sum(returned)} wurde zurückgebucht`,
      body: `${whyReturned(isBounce)} Der Zahler schuldet den Betrag wieder und wurde benachrichtigt.`,
    }),
    payment_reinstated: ({ paid }) => ({
      title: `Ihre Zahlung über ${sum(paid)} gilt wieder`,
      body: "Die Bank hat ihre Entscheidung geändert und das Geld dem Haus gegeben. Sie müssen es nicht noch einmal zahlen.",
    }),
    payment_failed: ({ asked, reason }) => ({
      title: `Ihre Zahlung über ${sum(asked)} ist fehlgeschlagen`,
      body: `${FAILED(reason)}\n\nEs wurde nichts abgebucht.`,
    }),
    refund_issued: ({ refund }) => ({
      title: `Sie erhalten ${sum(refund)} zurück`,
      body: "Der Betrag geht auf dem Weg zurück, auf dem Sie bezahlt haben. Banken brauchen dafür einige Tage.",
    }),
  },
  mail,
  open: "Hier öffnen:",
  unsubscribe: (url) => `Keine E-Mails dieser Art mehr:\n${url}`,
  digest: (count) => ({
    title:
      count === 1
        ? "Eine Neuigkeit aus Ihrem Haus"
        : `${count} Neuigkeiten aus Ihrem Haus`,
    intro: "Das haben Sie verpasst:",
  }),
  page: {
    topics: {
      account: "Ihr Konto",
      emergencies: "Notfälle",
      residency: "Ihr Wohnverhältnis",
      tickets: "Meldungen",
      bookings: "Buchungen",
      marketplace: "Dienstleistungen",
      payments: "Zahlungen",
      announcements: "Mitteilungen",
      messages: "Nachrichten",
      mentions: "Erwähnungen",
      comments: "Kommentare",
      moderation: "Moderation",
      posts: "Beiträge Ihrer Nachbarn",
    },
    ask: (topic) => `Möchten Sie keine E-Mails mehr zum Thema „${topic}“ erhalten?`,
    button: "Abbestellen",
    done: (topic) => `Sie erhalten keine E-Mails mehr zum Thema „${topic}“.`,
  },
};
