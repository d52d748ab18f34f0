/**
 * Sends an e-mail directly to an address that is not in a user's profile, such as that of an invited person. No
 * notification is stored for such an e-mail.
 */

import type { BuildingBrand } from "../channels/channel.ts";
import type { DeliverTools } from "../delivery/deliver.ts";
import { SEND_DEADLINE_MS, withSendTimeout } from "../delivery/send-to-addresses.ts";
import { brandMail } from "../mail/branding.ts";
import type { Template } from "../templates/templates.ts";

export interface DirectMail {
  /** The same for every attempt to send this e-mail, so that a repeated attempt can be told from a new e-mail. */
  id: string;
  template: Template;
  email: string;
  title: string;
  body: string;
  locale: string;
  /** The name and logo of the building in whose name the e-mail is sent. */
  house?: BuildingBrand | null;
}

export async function sendDirectMail(
  { deps: { senders, links, firm } }: Pick<DeliverTools, "deps">,
  { id, template, email, title, body, locale, house = null }: DirectMail,
  { attempts, dueAt }: { attempts: number; dueAt: Date },
): Promise<void> {
  const sending = senders.email.send({
    notificationId: id,
    userId: "",
    address: { to: email },
    ...brandMail(
      { subject: title, text: body, locale, house },
      await firm(),
      links.prefixes,
    ),
    urgency: "normal",
    unsubscribeUrl: null,
    data: { template, subject: null },
    namedId: null,
    repeated: attempts > 1,
    since: dueAt,
  });
  return withSendTimeout(SEND_DEADLINE_MS, sending);
}
