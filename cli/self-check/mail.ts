/** Mails the news straight to the mail server, because the fault may be in the way of every notification. */
import { messages } from "#shared/messages";
import { homeUrl } from "#shared/settings/addresses";
import type { Env } from "#shared/settings/env";
import { createSmtpTransport } from "../../services/notifications/channels/smtp.ts";
import { describeFault } from "../../services/ops/self-check.ts";
import type { News } from "./tracking.ts";

export interface Administrator {
  email: string;
  locale: string;
}

export function composeMail(
  { begun, ended }: News,
  locale: string,
  home: string,
): { subject: string; text: string } {
  const t = messages(locale).selfCheck;
  const host = new URL(home).host;
  const faults = begun.map(({ fault }) => {
    const { message, remedy } = describeFault(fault, locale);
    const detail = fault.detail ? `\n  ${t.detail({ detail: fault.detail })}` : "";
    return `* ${message}\n  ${remedy}${detail}`;
  });
  const ends = ended.map(({ fault }) => `* ${describeFault(fault, locale).message}`);
  const paragraphs = [
    ...(faults.length > 0 ? [t.begun({ host }), ...faults] : []),
    ...(ends.length > 0 ? [t.ended({ host }), ...ends] : []),
    t.footer({ link: `${home}/app/admin/server` }),
  ];
  return {
    subject:
      begun.length > 0
        ? t.begunSubject({ host, count: begun.length })
        : t.endedSubject({ host, count: ended.length }),
    text: `${paragraphs.join("\n\n")}\n`,
  };
}

/** One dead address must not have the others told again and again. @throws Error if nobody was reached */
export async function mailNews(
  env: Env,
  administrators: readonly Administrator[],
  news: News,
): Promise<void> {
  const transport = createSmtpTransport(env.SMTP_URL, env.SMTP_FROM);
  const results = await Promise.allSettled(
    administrators.map(({ email, locale }) =>
      transport.sendMail({
        to: { name: "", address: email },
        headers: { "Auto-Submitted": "auto-generated" },
        ...composeMail(news, locale, homeUrl(env)),
      }),
    ),
  );
  transport.close();
  const failures = results.filter((result) => result.status === "rejected");
  if (failures.length === results.length)
    throw failures[0]?.reason ?? new Error("No administrator is known yet.");
}
