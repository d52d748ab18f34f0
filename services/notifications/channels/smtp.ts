/** Sends e-mails by SMTP (nodemailer). */

import { isIPv4 } from "node:net";
import { requirePackage } from "#shared/flow/lazy";
import { canonicalEmail } from "#shared/formats/email";
import { UnconfirmedError } from "../errors.ts";
import { LOGO_ID, type Message, type Sender } from "./channel.ts";
import { classifySmtpFailure, type SmtpFailure } from "./smtp-verdict.ts";

const CONNECT_TIMEOUT_MS = 10_000;
/**
 * The time limit for sending one e-mail. It is long, because a mail server may scan a message before confirming it, and
 * a retry after an early timeout would deliver a duplicate (RFC 5321, 4.5.3.2.6). It must stay below the 48 s after
 * which the delivery job abandons an attempt (`SEND_DEADLINE_MS`).
 */
const SEND_TIMEOUT_MS = 45_000;

export interface SmtpSettings {
  /** The mail server's URL, which begins with smtp:// or smtps://. */
  url: string;
  from: string;
  /** The sender's name if `from` is a bare address. */
  defaultName?: string;
  perSecond: number;
}

const isLocalServer = ({ hostname, searchParams }: URL): boolean =>
  // With the option `service` or `proxy`, nodemailer connects to a host other than the one in the URL.
  !searchParams.has("service") &&
  !searchParams.has("proxy") &&
  (["localhost", "[::1]"].includes(hostname.toLowerCase()) ||
    (isIPv4(hostname) && hostname.startsWith("127.")));

/**
 * Returns the SMTP URL with `requireTLS=true` if it contains a login for another machine and is not smtps://. Otherwise
 * nodemailer would send the password in clear text to a server that offers no STARTTLS. The option is put into the URL,
 * because options in the URL override all others.
 */
export function requireTlsForLogin(url: string): string {
  const parsed = new URL(url);
  const hasLogin = parsed.username !== "" || parsed.password !== "";
  if (!hasLogin || parsed.protocol === "smtps:" || isLocalServer(parsed)) return url;
  parsed.searchParams.set("requireTLS", "true");
  return parsed.href;
}

export function createSmtpTransport(url: string, from: string) {
  const { createTransport } = requirePackage<typeof import("nodemailer")>("nodemailer");
  return createTransport(
    {
      url: requireTlsForLogin(url),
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
  /**
   * The attempts whose message has been completely written to the server. Each attempt is identified by its abort
   * signal.
   */
  const transmittedAttempts = new WeakSet<AbortSignal>();
  transport.use("stream", ({ message, data }, done) => {
    const markTransmitted = () => transmittedAttempts.add(data.signal as AbortSignal);
    message.processFunc((stream) => stream.once("end", markTransmitted));
    done();
  });
  const domain = extractDomain(from);
  return {
    channel: "email",
    perSecond,
    async send(message) {
      const { notificationId, address, subject, text, html, house: brand } = message;
      const signal = AbortSignal.timeout(SEND_TIMEOUT_MS);
      try {
        // Repeated attempts have the same Message-ID, so that mail servers can drop duplicates.
        const messageId = `<${notificationId}@${domain}>`;
        // The recipient is passed as an object, because nodemailer would parse a string as a list of addresses.
        const to = { name: "", address: address.to };
        const logo = {
          cid: LOGO_ID,
          filename: "logo.png",
          contentType: "image/png",
          content: brand?.logo ?? "",
        };
        const name = brand?.senderName || (!from.includes("<") && defaultName);
        const parts = {
          subject,
          text,
          ...(html !== undefined && { html }),
          ...(name && { from: { name, address: extractAddress(from) } }),
          ...(brand?.logo && { attachments: [logo] }),
        };
        await transport.sendMail({
          to,
          ...parts,
          messageId,
          headers: buildHeaders(message),
          signal,
        });
      } catch (error) {
        const failure = error as SmtpFailure;
        if (transmittedAttempts.has(signal) && failure.responseCode === undefined)
          throw new UnconfirmedError("The mail server has not confirmed the message.");
        throw classifySmtpFailure(failure);
      }
    },
    close: () => transport.close(),
  };
}

/** Returns `no-reply@example.com` from `Residents <no-reply@example.com>`. */
const extractAddress = (from: string): string =>
  /<([^<>]+)>\s*$/.exec(from)?.[1] ?? from.trim();

/** Returns `example.com` from `Residents <no-reply@example.com>`, and international domains in their ASCII form. */
const extractDomain = (from: string): string =>
  canonicalEmail(extractAddress(from)).replace(/^.*@/, "");

/**
 * Returns the headers that suppress automatic replies and, if there is an unsubscribe URL, make mail programs show an
 * unsubscribe button (RFC 8058).
 */
function buildHeaders({ unsubscribeUrl }: Message): Record<string, string> {
  const autoReplyHeaders = {
    "Auto-Submitted": "auto-generated",
    "X-Auto-Response-Suppress": "All",
  };
  if (unsubscribeUrl === null) return autoReplyHeaders;
  return {
    ...autoReplyHeaders,
    "List-Unsubscribe": `<${unsubscribeUrl}>`,
    "List-Unsubscribe-Post": "List-Unsubscribe=One-Click",
  };
}
