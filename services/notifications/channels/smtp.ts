/** Sends e-mails by SMTP (nodemailer). */

import { requirePackage } from "#shared/flow/lazy";
import { canonicalEmail } from "#shared/formats/email";
import {
  AddressDeadError,
  ChannelAwayError,
  RefusedError,
  ThrottledError,
} from "../errors.ts";
import { LOGO_ID, type Message, type Sender } from "./channel.ts";

const TIMEOUT_MS = 10_000;
/** Used when a mail server asks to slow down, because it gives no time. */
const THROTTLE_MS = 30_000;

export interface SmtpSettings {
  /** smtp:// or smtps:// */
  url: string;
  from: string;
  perSecond: number;
}

export function smtpSender({ url, from, perSecond }: SmtpSettings): Sender {
  const { createTransport } = requirePackage<typeof import("nodemailer")>("nodemailer");
  const transport = createTransport(
    {
      url,
      pool: true,
      connectionTimeout: TIMEOUT_MS,
      greetingTimeout: TIMEOUT_MS,
      socketTimeout: TIMEOUT_MS,
    },
    { from },
  );
  const domain = domainOf(from);
  return {
    channel: "email",
    perSecond,
    async send(message) {
      const { notificationId, address, subject, text, html, house } = message;
      try {
        // Repeated attempts have the same Message-ID, so that mail servers can drop duplicates.
        const messageId = `<${notificationId}@${domain}>`;
        // An object, because nodemailer would parse a string as a list of addresses.
        const to = { name: "", address: address.to };
        const logo = {
          cid: LOGO_ID,
          filename: "logo.png",
          contentType: "image/png",
          content: house?.logo ?? "",
        };
        const parts = {
          subject,
          text,
          ...(html !== undefined && { html }),
          ...(house?.senderName && {
            from: { name: house.senderName, address: addressIn(from) },
          }),
          ...(house?.logo && { attachments: [logo] }),
        };
        await transport.sendMail({
          to,
          ...parts,
          messageId,
          headers: headersOf(message),
        });
      } catch (error) {
        throw verdictOf(error as SmtpFailure);
      }
    },
    close: () => transport.close(),
  };
}

/** Returns `no-reply@example.com` from `Residents <no-reply@example.com>`. */
const addressIn = (from: string): string =>
  /<([^<>]+)>\s*$/.exec(from)?.[1] ?? from.trim();

/** Returns `example.com` from `Residents <no-reply@example.com>`, and international domains in their ASCII form. */
const domainOf = (from: string): string =>
  canonicalEmail(addressIn(from)).replace(/^.*@/, "");

/** Adds the unsubscribe button of mail programs (RFC 8058), and prevents automatic replies. */
function headersOf({ unsubscribeUrl }: Message): Record<string, string> {
  const automatic = {
    "Auto-Submitted": "auto-generated",
    "X-Auto-Response-Suppress": "All",
  };
  if (unsubscribeUrl === null) return automatic;
  return {
    ...automatic,
    "List-Unsubscribe": `<${unsubscribeUrl}>`,
    "List-Unsubscribe-Post": "List-Unsubscribe=One-Click",
  };
}

export interface SmtpFailure {
  responseCode?: number;
  /** The SMTP command that failed. */
  command?: string;
  response?: string;
}

/** The mailbox is unknown, moved or disabled (RFC 3463), so the address is invalid. */
const DEAD = /^5\.(1\.(1|2|3|6|10)|2\.1)$/;
/** Equivalent codes of RFC 5321 without an enhanced code. */
const DEAD_CODES = new Set([550, 551, 553]);
/** Too many messages, connections or recipients. */
const THROTTLED = /^4\.(7\.0|5\.3|3\.2|7\.28)$/;

/** Bad sender's address (RFC 3463). Many servers report it only with the recipient. */
const BAD_SENDER = /^5\.1\.[78]$/;

/** Our password or sender address is refused. Messages wait until an operator has corrected it. */
const isOfSettings = (
  { responseCode = 0, command = "" }: SmtpFailure,
  enhanced = "",
): boolean =>
  [530, 535].includes(responseCode) ||
  command.startsWith("AUTH") ||
  BAD_SENDER.test(enhanced) ||
  // 552: the message is too large.
  (command === "MAIL FROM" && responseCode !== 552);

export function verdictOf(failure: SmtpFailure): Error {
  const { responseCode, command, response = "" } = failure;
  if (responseCode === undefined)
    return new ChannelAwayError("The mail server does not respond.");
  const enhanced = /^\d{3}[ -]([245]\.\d{1,3}\.\d{1,3})\b/.exec(response)?.[1];
  if (
    responseCode === 421 ||
    responseCode === 450 ||
    responseCode === 451 ||
    responseCode === 452
  ) {
    return enhanced && THROTTLED.test(enhanced)
      ? new ThrottledError(THROTTLE_MS)
      : new ChannelAwayError(`SMTP ${responseCode}`);
  }
  if (responseCode < 500) return new ChannelAwayError(`SMTP ${responseCode}`);
  if (isOfSettings(failure, enhanced))
    return new ChannelAwayError(`SMTP ${responseCode}`);
  const ofRecipient = command === "RCPT TO";
  const dead = enhanced
    ? DEAD.test(enhanced)
    : ofRecipient && DEAD_CODES.has(responseCode);
  return dead
    ? new AddressDeadError(`SMTP ${responseCode}`)
    : new RefusedError(`SMTP ${responseCode}`);
}
