/** An e-mail to an address that does not belong to a person in the directory. The address exists only in the job. */

import type { House } from "../channels/channel.ts";
import type { DeliverTools } from "../delivery/deliver.ts";
import { SEND_DEADLINE_MS, within } from "../delivery/send-to-addresses.ts";
import { brandMail } from "../mail/branding.ts";
import type { Template } from "../templates/templates.ts";

export interface Letter {
  /** Distinguishes a repeated attempt from another e-mail. */
  id: string;
  template: Template;
  email: string;
  title: string;
  body: string;
  locale: string;
  /** The building in whose name it is sent. */
  house?: House | null;
}

export async function sendLetter(
  { deps: { senders, links, firm } }: Pick<DeliverTools, "deps">,
  { id, template, email, title, body, locale, house = null }: Letter,
  { attempts, dueAt }: { attempts: number; dueAt: Date },
): Promise<void> {
  const sending = senders.email.send({
    notificationId: id,
    userId: "",
    address: { to: email },
    ...brandMail(
      { subject: title, text: body, locale, house },
      await firm(),
      links.bases,
    ),
    urgency: "normal",
    unsubscribeUrl: null,
    data: { template, subject: null },
    namedId: null,
    repeated: attempts > 1,
    since: dueAt,
  });
  return within(SEND_DEADLINE_MS, sending);
}
