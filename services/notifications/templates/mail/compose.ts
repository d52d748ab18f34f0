/** Composes the text of an e-mail: a greeting, what has happened, where, what to do, and a link. */

import { joinParagraphs, toSentence } from "../format.ts";
import type { Catalogue, Template, TemplateText } from "../templates.ts";
import { TEMPLATES } from "../templates.ts";
import type { MailDetails } from "./details.ts";
import { type Facts, MAIL_PARTS_BY_TEMPLATE, type MailParts } from "./parts.ts";
import type { Label } from "./words.ts";

/**
 * Returns an e-mail's subject (`title`) and its body, still without the greeting and the links.
 * @param text the template's short text, rendered from the same variables
 */
export function composeMail(
  template: Template,
  variables: object,
  text: TemplateText,
  { mail: mailTexts, write }: Catalogue,
  details: MailDetails,
  readerZone: string,
): { title: string; body: string } {
  const { title, body, email } = text;
  if (email !== undefined || TEMPLATES[template].includesGreeting)
    return { title, body: email ?? body };
  const { building, ticket } = details;
  const variablesZone = "timeZone" in variables ? String(variables.timeZone) : "UTC";
  const zone = readerZone === "UTC" ? (building?.timeZone ?? variablesZone) : readerZone;
  const context = { ...mailTexts, ...details, text, write, zone };
  const parts: MailParts =
    MAIL_PARTS_BY_TEMPLATE[template]?.(variables as never, context) ?? {};
  const facts: Facts = {
    ticket: ticket?.title,
    building: building && [building.name, building.address].filter(Boolean).join(", "),
    place: ticket?.place,
    ...parts.facts,
  };
  const table = Object.entries(facts)
    .flatMap(([label, value]) =>
      value ? `${mailTexts.labels[label as Label]}: ${value}` : [],
    )
    .join("\n");
  return {
    title: parts.subject ?? title,
    body: joinParagraphs(
      parts.lead ?? toSentence(title),
      table,
      ...(parts.paragraphs ?? [body]),
    ),
  };
}

export interface FrameOptions {
  /** The reader's name for the greeting. It is empty if the name is unknown. */
  name: string;
  link?: string | undefined;
  unsubscribeUrl?: string | null;
}

export function addGreetingAndLinks(
  template: Template,
  body: string,
  { mail, open: openLinkLabel, unsubscribe }: Catalogue,
  { name, link, unsubscribeUrl }: FrameOptions,
): string {
  return joinParagraphs(
    !TEMPLATES[template].includesGreeting && mail.greeting(name),
    body,
    link && `${openLinkLabel}\n${link}`,
    unsubscribeUrl && `-- \n${unsubscribe(unsubscribeUrl)}`,
  );
}
