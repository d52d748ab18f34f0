import { getServerUrl } from "#shared/settings/addresses";
import type { Env } from "#shared/settings/env";
import { createSmtpTransport } from "../../services/notifications/channels/smtp.ts";
import type { SmtpFailure } from "../../services/notifications/channels/smtp-verdict.ts";
import { Advice } from "../terminal/report.ts";
import { StartError } from "../terminal/say.ts";

/** What the operator should do about some of nodemailer's error codes. Other codes count as connection problems. */
const REMEDIES: Readonly<Record<string, string>> = {
  EAUTH: "correct user and password in SMTP_URL, with special characters as %xx",
  EENVELOPE: "check the recipient, and that the login of SMTP_URL may send as SMTP_FROM",
  EMESSAGE: "ask the mail provider why it refuses messages of SMTP_FROM",
};
const CONNECTION_REMEDY =
  "check host and port in SMTP_URL (smtps:// for 465, smtp:// for 587), the server's certificate, and that your hoster does not block the port";

/**
 * Connects to the mail server with the same settings as the nodes.
 * @param to if it is given, a test e-mail is sent to this address
 */
export async function checkMail(env: Env, to: string | undefined): Promise<string> {
  if (!env.SMTP_URL)
    throw new (to ? StartError : Advice)(
      "No mail server is set, so nobody gets an invitation or can verify an address",
      "set SMTP_URL and SMTP_FROM",
    );
  const transport = createSmtpTransport(env.SMTP_URL, env.SMTP_FROM);
  try {
    await transport.verify();
    if (!to) return "the mail server accepts us; --mail-to EMAIL sends a test e-mail";
    await transport.sendMail({
      to,
      subject: "Test e-mail from Residents",
      text: `${getServerUrl(env)} can send e-mail.`,
    });
    return `the mail server has accepted a test e-mail to ${to}`;
  } catch (error) {
    const { code = "", message = "" } = error as SmtpFailure;
    throw new StartError(
      `Mail can't be sent (${message.trim()})`,
      REMEDIES[code] ?? CONNECTION_REMEDY,
    );
  } finally {
    transport.close();
  }
}
