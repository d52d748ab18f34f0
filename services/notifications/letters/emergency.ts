/**
 * Sends emergencies by e-mail to people on the contact list without an account. residency stores the list; here, an
 * address exists only in a job until its e-mail is sent, or in the record of its failure.
 */
import { createHash } from "node:crypto";
import { type JobKind, type NewJob, untilDone } from "#backbone";
import { retryAfter } from "../delivery/deliver.ts";
import { letterFailed } from "../delivery/failures.ts";
import { SEND_DEADLINE_MS, within } from "../delivery/send-to-addresses.ts";
import { brandMail } from "../mail/branding.ts";
import { houseOf } from "../mail/building-brand.ts";
import { soon } from "../planning/broadcast.ts";
import { framed } from "../templates/mail/compose.ts";
import { catalogueOf, render } from "../templates/render.ts";
import type { TemplateVariables } from "../templates/templates.ts";

const LIST = "emergency-contacts";
const MAIL = "mail-contact";
/** Before normal notifications, like the residents' emergency e-mails. */
const LANE = "broadcast:emergency";

interface EmergencyData {
  eventId: string;
  buildingId: string;
  variables: TemplateVariables["emergency"];
  /** Language of the building's manager, because those of the recipients are unknown. */
  locale: string;
}
interface ContactMail extends EmergencyData {
  address: string;
}

export const emergencyJob = (data: EmergencyData): NewJob => ({
  kind: LIST,
  key: data.eventId,
  data,
  lane: LANE,
});

/** Creates one job per contact, so that each is retried separately. */
export const listContacts: JobKind<"notifications", EmergencyData> = {
  kind: LIST,
  async run({ data }, { call }) {
    const { emails } = await call("residency.unclaimedContacts", {
      buildingId: data.buildingId,
    });
    const mails = emails.map((address) => {
      const mail: ContactMail = { ...data, address };
      return {
        kind: MAIL,
        key: `${data.eventId}/${hashOf(address)}`,
        data: mail,
        lane: LANE,
      };
    });
    return (tx) => tx.schedule(...mails);
  },
  ...untilDone,
  // The same pauses as for residents.
  retryAfter: soon,
};

export const mailContact: JobKind<"notifications", ContactMail> = {
  kind: MAIL,
  async run({ data, attempts, dueAt }, { deps: { senders, read, firm } }) {
    const house = await houseOf(read, data.buildingId);
    const { title, body: text } = render(
      "emergency",
      "email",
      data.variables,
      data.locale,
    );
    const body = framed("emergency", text, catalogueOf(data.locale), { name: "" });
    const sending = senders.email.send({
      notificationId: `${data.eventId}-${hashOf(data.address)}`,
      userId: "",
      address: { to: data.address },
      ...brandMail(
        { subject: title, text: body, locale: data.locale, house },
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
    await within(SEND_DEADLINE_MS, sending);
    return async () => {};
  },
  retryAfter: (failures, error, { dueAt }, now) =>
    retryAfter(failures, error, dueAt, now),
  giveUp: (job, error) => letterFailed(job, error, "emergency"),
};

const hashOf = (address: string): string =>
  createHash("sha256").update(address).digest("base64url").slice(0, 22);
