/**
 * Sends emergencies by e-mail to people who are on a building's contact list but have no account. The residency service
 * stores that list, so the addresses are fetched from there for each emergency.
 */
import { createHash } from "node:crypto";
import { type JobKind, type NewJob, untilDone } from "#backbone";
import { computeRetry } from "../delivery/deliver.ts";
import { recordDirectMailFailure } from "../delivery/failures.ts";
import { SEND_DEADLINE_MS, withSendTimeout } from "../delivery/send-to-addresses.ts";
import { brandMail } from "../mail/branding.ts";
import { loadBuildingBrand } from "../mail/building-brand.ts";
import { shortBackOff } from "../planning/broadcast.ts";
import { addGreetingAndLinks } from "../templates/mail/compose.ts";
import { getCatalogue, render } from "../templates/render.ts";
import type { TemplateVariables } from "../templates/templates.ts";

const LIST_JOB_KIND = "emergency-contacts";
const MAIL_JOB_KIND = "mail-contact";
/**
 * The job queue ("lane") for these e-mails. Emergency notifications to residents use the same queue, which has priority
 * over normal broadcasts.
 */
const LANE = "broadcast:emergency";

interface EmergencyData {
  eventId: string;
  buildingId: string;
  variables: TemplateVariables["emergency"];
  /** The language of the building's manager, which is used because the recipients' languages are unknown. */
  locale: string;
}
interface ContactMail extends EmergencyData {
  address: string;
}

export const buildEmergencyJob = (data: EmergencyData): NewJob => ({
  kind: LIST_JOB_KIND,
  key: data.eventId,
  data,
  lane: LANE,
});

/** Fetches the contacts' addresses and schedules one job per address, so that each e-mail is retried separately. */
export const listContacts: JobKind<"notifications", EmergencyData> = {
  kind: LIST_JOB_KIND,
  async run({ data }, { call }) {
    const { emails } = await call("residency.unclaimedContacts", {
      buildingId: data.buildingId,
    });
    const mails = emails.map((address) => {
      const mail: ContactMail = { ...data, address };
      return {
        kind: MAIL_JOB_KIND,
        key: `${data.eventId}/${hashAddress(address)}`,
        data: mail,
        lane: LANE,
      };
    });
    return (tx) => tx.schedule(...mails);
  },
  ...untilDone,
  // Retries after short pauses, like the job that notifies residents of the emergency.
  retryAfter: shortBackOff,
};

export const mailContact: JobKind<"notifications", ContactMail> = {
  kind: MAIL_JOB_KIND,
  async run({ data, attempts, dueAt }, { deps: { senders, read, firm } }) {
    const brand = await loadBuildingBrand(read, data.buildingId);
    const { title, body: text } = render(
      "emergency",
      "email",
      data.variables,
      data.locale,
    );
    const body = addGreetingAndLinks("emergency", text, getCatalogue(data.locale), {
      name: "",
    });
    const sendPromise = senders.email.send({
      notificationId: `${data.eventId}-${hashAddress(data.address)}`,
      userId: "",
      address: { to: data.address },
      ...brandMail(
        { subject: title, text: body, locale: data.locale, house: brand },
        await firm(),
        [],
      ),
      urgency: "critical",
      unsubscribeUrl: null,
      data: { template: "emergency", subject: null },
      namedId: null,
      repeated: attempts > 1,
      since: dueAt,
    });
    await withSendTimeout(SEND_DEADLINE_MS, sendPromise);
    return async () => {};
  },
  retryAfter: (failures, error, { dueAt }, now) =>
    computeRetry(failures, error, dueAt, now),
  giveUp: (job, error) => recordDirectMailFailure(job, error, "emergency"),
};

const hashAddress = (address: string): string =>
  createHash("sha256").update(address).digest("base64url").slice(0, 22);
