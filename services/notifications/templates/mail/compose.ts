/** Writes an e-mail: greeting, what has happened, where, what to do, and the link. Pure. */
import type { Catalogue, Template, Text } from "../templates.ts";
import { TEMPLATES } from "../templates.ts";
import { lines, sentence } from "../words.ts";
import type { Details } from "./details.ts";
import { type Facts, PARTS, type Parts } from "./parts.ts";
import type { Label } from "./words.ts";

/** @param text of the template, made from the same variables @returns the subject, and the text without its frame */
export function compose(
  template: Template,
  variables: object,
  text: Text,
  { mail: words, write }: Catalogue,
  details: Details,
  readerZone: string,
): { title: string; body: string } {
  const { title, body, email } = text;
  if (email !== undefined || TEMPLATES[template].greets)
    return { title, body: email ?? body };
  const { house, ticket } = details;
  const own = "timeZone" in variables ? String(variables.timeZone) : "UTC";
  const zone = readerZone === "UTC" ? (house?.timeZone ?? own) : readerZone;
  const writing = { ...words, ...details, text, write, zone };
  const parts: Parts = PARTS[template]?.(variables as never, writing) ?? {};
  const facts: Facts = {
    ticket: ticket?.title,
    building: house && [house.name, house.address].filter(Boolean).join(", "),
    place: ticket?.place,
    ...parts.facts,
  };
  const table = Object.entries(facts)
    .flatMap(([label, value]) =>
      value ? `${words.labels[label as Label]}: ${value}` : [],
    )
    .join("\n");
  return {
    title: parts.subject ?? title,
    body: lines(parts.lead ?? sentence(title), table, ...(parts.rest ?? [body])),
  };
}

export interface Frame {
  /** Of the reader. Empty: unknown. */
  name: string;
  link?: string | undefined;
  unsubscribeUrl?: string | null;
}

export function framed(
  template: Template,
  body: string,
  { mail, open, unsubscribe }: Catalogue,
  { name, link, unsubscribeUrl }: Frame,
): string {
  return lines(
    !TEMPLATES[template].greets && mail.greeting(name),
    body,
    link && `${open}\n${link}`,
    unsubscribeUrl && `-- \n${unsubscribe(unsubscribeUrl)}`,
  );
}
