/** Adds the building's name and logo to an e-mail, and a footer with the firm's name and legal links. */
import type { Firm } from "#shared/firm";
import { messages } from "#shared/messages";
import { escapeHtml } from "#shared/text/html";
import type { BuildingBrand, Message } from "../channels/channel.ts";
import { joinParagraphs } from "../templates/format.ts";
import { resolveLanguage } from "../templates/render.ts";
import { renderHtml } from "./html.ts";

interface UnbrandedMail {
  subject: string;
  text: string;
  locale: string;
  house: BuildingBrand | null;
}

/**
 * Returns the e-mail's text with the footer, and its HTML part. If the building has no name or logo, the firm's is
 * used.
 * @param linkPrefixes the prefixes of our own URLs. Other URLs in the text do not become links.
 */
export function brandMail(
  { subject, text, locale, house: building }: UnbrandedMail,
  firm: Firm,
  linkPrefixes: readonly string[],
): Required<Pick<Message, "subject" | "text" | "html" | "house">> {
  const name = building?.name ?? firm.name;
  const logo = building?.logo ?? firm.logo?.png ?? null;
  const brand = name || logo ? { senderName: null, ...building, name, logo } : null;
  const footer = renderFooter(firm, locale);
  return {
    subject,
    text: joinParagraphs(text, footer.text),
    html: renderHtml(subject, text, locale, linkPrefixes, brand, footer.html),
    house: brand,
  };
}

function renderFooter(firm: Firm, locale: string): { text: string; html: string } {
  const { imprint, privacy } = messages(resolveLanguage(locale)).mail;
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
