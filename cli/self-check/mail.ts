/**
 * E-mails the administrators about faults that have begun or ended. The mail goes directly to the SMTP server, because
 * the fault may keep the notifications service from working.
 */
import { messages } from "#shared/messages";
import { getServerUrl } from "#shared/settings/addresses";
import type { Env } from "#shared/settings/env";
import { createSmtpTransport } from "../../services/notifications/channels/smtp.ts";
import { describeFault } from "../../services/ops/self-check.ts";
import type { FaultChanges } from "./tracking.ts";

export interface Administrator {
  email: string;
  locale: string;
}

export function composeMail(
  { newFaults, endedFaults }: FaultChanges,
  locale: string,
  portalUrl: string,
): { subject: string; text: string } {
  const t = messages(locale).selfCheck;
  const host = new URL(portalUrl).host;
  const newFaultLines = newFaults.map(({ fault }) => {
    const { message, remedy } = describeFault(fault, locale);
    const detail = fault.detail ? `\n  ${t.detail({ detail: fault.detail })}` : "";
    return `* ${message}\n  ${remedy}${detail}`;
  });
  const endedFaultLines = endedFaults.map(
    ({ fault }) => `* ${describeFault(fault, locale).message}`,
  );
  const paragraphs = [
    ...(newFaultLines.length > 0 ? [t.begun({ host }), ...newFaultLines] : []),
    ...(endedFaultLines.length > 0 ? [t.ended({ host }), ...endedFaultLines] : []),
    t.footer({ link: `${portalUrl}/app/admin/server` }),
  ];
  return {
    subject:
      newFaults.length > 0
        ? t.begunSubject({ host, count: newFaults.length })
        : t.endedSubject({ host, count: endedFaults.length }),
    text: `${paragraphs.join("\n\n")}\n`,
  };
}

/**
 * Sends the e-mail to each administrator. Reaching one of them counts as success, because otherwise one invalid address
 * would make the others get the same e-mail again and again.
 * @throws Error if no administrator could be reached
 */
export async function mailFaultChanges(
  env: Env,
  administrators: readonly Administrator[],
  changes: FaultChanges,
): Promise<void> {
  const transport = createSmtpTransport(env.SMTP_URL, env.SMTP_FROM);
  const results = await Promise.allSettled(
    administrators.map(({ email, locale }) =>
      transport.sendMail({
        to: { name: "", address: email },
        headers: { "Auto-Submitted": "auto-generated" },
        ...composeMail(changes, locale, getServerUrl(env)),
      }),
    ),
  );
  transport.close();
  const failures = results.filter((result) => result.status === "rejected");
  if (failures.length === results.length)
    throw failures[0]?.reason ?? new Error("No administrator is known yet.");
}
