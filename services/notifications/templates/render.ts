/** Renders a template for a channel and language. The result is plain text, so markup in a variable has no effect. */

import { excerpt } from "#backbone/basics";
import { findLanguage, type Language } from "#shared/languages";
import { translateReason } from "#shared/reasons";
import type { Channel } from "../channels/schemas.ts";
import { createCatalogue } from "./catalogue.ts";
import { toSentence } from "./format.ts";
import { composeMail } from "./mail/compose.ts";
import type { MailDetails } from "./mail/details.ts";
import type {
  Catalogue,
  Template,
  TemplateText,
  TemplateVariables,
} from "./templates.ts";

export interface RenderedMessage {
  title: string;
  body: string;
}

/** Returns the language of a locale, such as `de` for `de-AT`. Returns English if that language is not supported. */
export const resolveLanguage = (locale: string): Language => findLanguage(locale) ?? "en";
export const getCatalogue = (locale: string): Catalogue =>
  createCatalogue(resolveLanguage(locale));

/**
 * Limits the cost of a text message, which is charged per part. 320 characters take three parts, or five in scripts
 * such as Cyrillic.
 */
const MAX_SMS_LENGTH = 320;
/** Keeps a push message below the 4 kB of encrypted data that push services accept. */
const MAX_PUSH_LENGTH = 500;

/**
 * Returns a copy of the variables in which the reader's time zone replaces the building's. A period, such as a booking,
 * keeps both zones, because it is shown in both. If `readerZone` is "UTC", the default of accounts that have set no
 * zone, the variables are returned unchanged.
 */
function applyReaderZone<V extends object>(variables: V, readerZone: string): V {
  if (readerZone === "UTC" || !("timeZone" in variables)) return variables;
  return "startsAt" in variables
    ? { ...variables, readerZone }
    : { ...variables, timeZone: readerZone };
}

const withTranslatedReason = <V extends object>(variables: V, locale: string): V =>
  "reason" in variables && typeof variables.reason === "string"
    ? { ...variables, reason: translateReason(variables.reason, locale) }
    : variables;

export function render<T extends Template>(
  template: T,
  channel: Channel,
  variables: TemplateVariables[T],
  locale: string,
  readerZone = "UTC",
  details: MailDetails = {},
): RenderedMessage {
  const catalogue = getCatalogue(locale);
  const localizedVariables = applyReaderZone(
    withTranslatedReason(variables, locale),
    readerZone,
  );
  const text = catalogue.write(template, localizedVariables);
  if (channel === "email")
    return composeMail(
      template,
      localizedVariables,
      text,
      catalogue,
      details,
      readerZone,
    );
  return { title: text.title, body: BODY_BUILDERS[channel](text) };
}

/** For each channel except e-mail, builds the message's body and shortens it to the channel's limit, if there is one. */
const BODY_BUILDERS: Readonly<
  Record<Exclude<Channel, "email">, (text: TemplateText) => string>
> = {
  in_app: ({ body }) => body,
  sms: ({ title, body, sms }) =>
    excerpt(sms ?? `${toSentence(title)} ${body}`, MAX_SMS_LENGTH),
  push: ({ body }) => excerpt(body, MAX_PUSH_LENGTH),
};
