/** Generates the HTML part of an e-mail from its text: paragraphs and links, without any HTML from users. */
import { escapeHtml } from "#shared/text/html";
import { type House, LOGO_ID } from "../channels/channel.ts";
import { localeShown } from "../templates/render.ts";

const STYLE =
  "font-family:system-ui,sans-serif;font-size:16px;line-height:1.5;max-width:36em;margin:1em auto;padding:0 1em;overflow-wrap:anywhere";
const FOOTER = "color:#555;font-size:14px;border-top:1px solid #ccc;padding-top:1em";

/** @param locale of the reader @param bases of our own links; other addresses remain text @param footer HTML */
export function htmlOf(
  title: string,
  text: string,
  locale: string,
  bases: readonly string[] = [],
  house: House | null = null,
  footer = "",
): string {
  const paragraphs = text
    .split(/\n{2,}/)
    .map((part) => paragraph(part, bases))
    .join("\n");
  return `<!doctype html>
<html lang="${escapeHtml(localeShown(locale))}">
<head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>${escapeHtml(title)}</title></head>
<body dir="auto" style="${STYLE}">
${house ? head(house) : ""}<h1 style="font-size:1.25em">${escapeHtml(title)}</h1>
${paragraphs}${footer && `\n<p style="${FOOTER}">${footer}</p>`}
</body>
</html>
`;
}

/** The building's name and logo. The logo is attached, so nothing is loaded from elsewhere. */
function head({ name, logo }: House): string {
  const shown = escapeHtml(name);
  const picture = `<img src="cid:${LOGO_ID}" alt="" height="48" style="vertical-align:middle;max-width:100%"> `;
  return `<p style="color:#555">${logo ? picture : ""}${shown}</p>\n`;
}

const QUOTE = "margin:1em 0;padding-left:1em;border-left:3px solid #ccc";

function paragraph(text: string, bases: readonly string[]): string {
  const rows = text.split("\n");
  if (!rows.every((row) => row.startsWith("> ")))
    return `<p dir="auto">${rows.map((row) => line(row, bases)).join("<br>\n")}</p>`;
  const quoted = rows.map((row) => escapeHtml(row.slice(2))).join("<br>\n");
  return `<blockquote dir="auto" style="${QUOTE}">${quoted}</blockquote>`;
}

/**
 * Only lines that consist of one of our addresses become links. Addresses written by users must not appear as links in
 * our e-mails.
 */
function line(text: string, bases: readonly string[]): string {
  const shown = escapeHtml(text);
  return bases.some((base) => text.startsWith(base)) && !/\s/.test(text)
    ? `<a href="${shown}">${shown}</a>`
    : shown;
}
