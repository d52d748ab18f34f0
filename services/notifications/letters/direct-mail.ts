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
  /** Identifies the e-mail. It stays the same in every attempt to send, so that duplicates can be detected. */
  id: string;
  template: Template;
  email: string;
  title: string;
  body: string;
  locale: string;
  /** The name and logo of the building in whose name the e-mail is sent. */
  house?: BuildingBrand | null;
  /** The user whose account the e-mail is about. A stored copy of the e-mail is deleted with that account. */
  namedId?: string;
}

export async function sendDirectMail(
  { deps: { senders, links, firm } }: Pick<DeliverTools, "deps">,
  { id, template, email, title, body, locale, house: brand = null, namedId }: DirectMail,
  { attempts, dueAt }: { attempts: number; dueAt: Date },
): Promise<void> {
  const sendPromise = senders.email.send({
    notificationId: id,
    userId: "",
    address: { to: email },
    ...brandMail(
      { subject: title, text: body, locale, house: brand },
      await firm(),
      links.prefixes,
    ),
    urgency: "normal",
    unsubscribeUrl: null,
    data: { template, subject: null },
    namedId: namedId ?? null,
    repeated: attempts > 1,
    since: dueAt,
  });
  return withSendTimeout(SEND_DEADLINE_MS, sendPromise);
}
