/** Renders a template for a channel and language. The result is plain text, so variables can't contain markup. Pure. */

import { excerpt } from "#backbone/basics";
import { findLanguage, type Language } from "#shared/languages";
import { translateReason } from "#shared/reasons";
import type { Channel } from "../channels/schemas.ts";
import { createCatalogue } from "./catalogue.ts";
import { compose } from "./mail/compose.ts";
import type { Details } from "./mail/details.ts";
import type { Catalogue, Template, TemplateVariables, Text } from "./templates.ts";
import { sentence } from "./words.ts";

export interface Rendered {
  title: string;
  body: string;
}

/** The person's language (`de` for `de-AT`) if it is supported, otherwise English. */
export const localeShown = (locale: string): Language => findLanguage(locale) ?? "en";
export const catalogueOf = (locale: string): Catalogue =>
  createCatalogue(localeShown(locale));

/** Text messages are charged per part. This is two parts, or five in scripts that need more bytes. */
const SMS_LENGTH = 320;
/** Push services accept 4 kB of encrypted data. */
const PUSH_LENGTH = 500;

/**
 * Times are shown in the reader's time zone, and times of bookings also in the building's. Accounts without a time zone
 * have UTC.
 */
function onTheirClock<V extends object>(variables: V, readerZone: string): V {
  if (readerZone === "UTC" || !("timeZone" in variables)) return variables;
  return "startsAt" in variables
    ? { ...variables, readerZone }
    : { ...variables, timeZone: readerZone };
}

const inTheirLanguage = <V extends object>(variables: V, locale: string): V =>
  "reason" in variables && typeof variables.reason === "string"
    ? { ...variables, reason: translateReason(variables.reason, locale) }
    : variables;

export function render<T extends Template>(
  template: T,
  channel: Channel,
  variables: TemplateVariables[T],
  locale: string,
  readerZone = "UTC",
  details: Details = {},
): Rendered {
  const catalogue = catalogueOf(locale);
  const timed = onTheirClock(inTheirLanguage(variables, locale), readerZone);
  const text = catalogue.write(template, timed);
  if (channel === "email")
    return compose(template, timed, text, catalogue, details, readerZone);
  return { title: text.title, body: BODIES[channel](text) };
}

/** The longest text for each channel. */
const BODIES: Readonly<Record<Exclude<Channel, "email">, (text: Text) => string>> = {
  in_app: ({ body }) => body,
  sms: ({ title, body, sms }) => excerpt(sms ?? `${sentence(title)} ${body}`, SMS_LENGTH),
  push: ({ body }) => excerpt(body, PUSH_LENGTH),
};
