/** Sends e-mails by SMTP (nodemailer). */

import { isIPv4 } from "node:net";
import { requirePackage } from "#shared/flow/lazy";
import { canonicalEmail } from "#shared/formats/email";
import { UnconfirmedError } from "../errors.ts";
import { LOGO_ID, type Message, type Sender } from "./channel.ts";
import { type SmtpFailure, verdictOf } from "./smtp-verdict.ts";

const CONNECT_TIMEOUT_MS = 10_000;
/**
 * The time limit for one e-mail. A server may scan a message before it confirms it, and giving up then causes duplicates
 * (RFC 5321, 4.5.3.2.6). So the limit is as long as `SEND_DEADLINE_MS` allows.
 */
const SEND_TIMEOUT_MS = 45_000;

export interface SmtpSettings {
  /** smtp:// or smtps:// */
  url: string;
  from: string;
  /** The sender's name if `from` is a bare address. */
  defaultName?: string;
  perSecond: number;
}

const isThisMachine = ({ hostname, searchParams }: URL): boolean =>
  // With these options nodemailer connects to another host than the URL names.
  !searchParams.has("service") &&
  !searchParams.has("proxy") &&
  (["localhost", "[::1]"].includes(hostname.toLowerCase()) ||
    (isIPv4(hostname) && hostname.startsWith("127.")));

/**
 * Demands STARTTLS before a login leaves this machine; otherwise nodemailer sends it in clear text to a server that
 * offers none. The demand is put into the URL, because options there win over all others. Pure.
 */
export function withLoginProtected(url: string): string {
  const parsed = new URL(url);
  const hasLogin = parsed.username !== "" || parsed.password !== "";
  if (!hasLogin || parsed.protocol === "smtps:" || isThisMachine(parsed)) return url;
  parsed.searchParams.set("requireTLS", "true");
  return parsed.href;
}

export function createSmtpTransport(url: string, from: string) {
  const { createTransport } = requirePackage<typeof import("nodemailer")>("nodemailer");
  return createTransport(
    {
      url: withLoginProtected(url),
      pool: true,
      connectionTimeout: CONNECT_TIMEOUT_MS,
      greetingTimeout: CONNECT_TIMEOUT_MS,
      socketTimeout: SEND_TIMEOUT_MS,
    },
    { from },
  );
}

export function smtpSender({ url, from, defaultName, perSecond }: SmtpSettings): Sender {
  const transport = createSmtpTransport(url, from);
  /** The attempts, by their signals, whose message has been written to the server up to its end. */
  const transmitted = new WeakSet<AbortSignal>();
  transport.use("stream", ({ message, data }, done) => {
    const markTransmitted = () => transmitted.add(data.signal as AbortSignal);
    message.processFunc((stream) => stream.once("end", markTransmitted));
    done();
  });
  const domain = domainOf(from);
  return {
    channel: "email",
    perSecond,
    async send(message) {
      const { notificationId, address, subject, text, html, house } = message;
      const signal = AbortSignal.timeout(SEND_TIMEOUT_MS);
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
        const name = house?.senderName || (!from.includes("<") && defaultName);
        const parts = {
          subject,
          text,
          ...(html !== undefined && { html }),
          ...(name && { from: { name, address: addressIn(from) } }),
          ...(house?.logo && { attachments: [logo] }),
        };
        await transport.sendMail({
          to,
          ...parts,
          messageId,
          headers: headersOf(message),
          signal,
        });
      } catch (error) {
        const failure = error as SmtpFailure;
        if (transmitted.has(signal) && failure.responseCode === undefined)
          throw new UnconfirmedError("The mail server has not confirmed the message.");
        throw verdictOf(failure);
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
