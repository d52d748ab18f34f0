/** Gives an e-mail the head of its building and the footer of the firm. Pure. */
import type { Firm } from "#shared/firm";
import { messages } from "#shared/messages";
import { escapeHtml } from "#shared/text/html";
import type { House, Message } from "../channels/channel.ts";
import { localeShown } from "../templates/render.ts";
import { lines } from "../templates/words.ts";
import { htmlOf } from "./html.ts";

interface Mail {
  subject: string;
  text: string;
  locale: string;
  house: House | null;
}

/** @param bases of our own links; other addresses in the text do not become links */
export function brandMail(
  { subject, text, locale, house: building }: Mail,
  firm: Firm,
  bases: readonly string[],
): Required<Pick<Message, "subject" | "text" | "html" | "house">> {
  const name = building?.name ?? firm.name;
  const logo = building?.logo ?? firm.logo?.png ?? null;
  const house = name || logo ? { senderName: null, ...building, name, logo } : null;
  const footer = renderFooter(firm, locale);
  return {
    subject,
    text: lines(text, footer.text),
    html: htmlOf(subject, text, locale, bases, house, footer.html),
    house,
  };
}

function renderFooter(firm: Firm, locale: string): { text: string; html: string } {
  const { imprint, privacy } = messages(localeShown(locale)).mail;
  const names = firm.name ? [firm.name] : [];
  const links = [
    { label: imprint, url: firm.imprintUrl },
    { label: privacy, url: firm.privacyUrl },
  ].filter(({ url }) => url);
  return {
    text: [...names, ...links.map(({ label, url }) => `${label}: ${url}`)].join("\n"),
    html: [
      ...names.map(escapeHtml),
      ...links.map(
        ({ label, url }) => `<a href="${escapeHtml(url)}">${escapeHtml(label)}</a>`,
      ),
    ].join(" · "),
  };
}
