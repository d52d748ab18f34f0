/**
 * Creates the sender of each channel. If no provider is configured for a channel, its sender only stores the messages.
 */
import type { Db } from "mongodb";
import type { Backbone } from "#backbone";
import type { Sender } from "./channel.ts";
import { embeddedSender } from "./embedded.ts";
import type { ExternalChannel } from "./schemas.ts";
import { smtpSender } from "./smtp.ts";
import { twilioSender } from "./twilio.ts";
import { webPushSender } from "./web-push.ts";

export type Senders = Readonly<Record<ExternalChannel, Sender>>;

export function createSenders(
  { env, clock }: Pick<Backbone, "env" | "clock">,
  db: Db,
): Senders {
  const email = env.SMTP_URL
    ? smtpSender({
        url: env.SMTP_URL,
        from: env.SMTP_FROM,
        defaultName: env.FIRM_NAME,
        perSecond: env.SMTP_PER_SECOND,
      })
    : embeddedSender(db, "email");
  const sms = env.TWILIO_ACCOUNT_SID
    ? twilioSender({
        url: env.TWILIO_URL,
        accountSid: env.TWILIO_ACCOUNT_SID,
        authToken: env.TWILIO_AUTH_TOKEN,
        from: env.TWILIO_FROM,
        perSecond: env.TWILIO_PER_SECOND,
        clock,
      })
    : embeddedSender(db, "sms");
  const push = env.VAPID_PRIVATE_KEY
    ? webPushSender({
        publicKey: env.VAPID_PUBLIC_KEY,
        privateKey: env.VAPID_PRIVATE_KEY,
        subject: env.VAPID_SUBJECT,
        hosts: env.PUSH_HOSTS,
        perSecond: env.PUSH_PER_SECOND,
        clock,
      })
    : embeddedSender(db, "push");
  return { email, sms, push };
}
