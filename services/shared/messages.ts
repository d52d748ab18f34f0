/**
 * Provides the translated texts of notifications, e-mails and PDFs. A language's file in `locales/` is read when that
 * language is first needed.
 */
import { fileURLToPath } from "node:url";
import { IntlMessageFormat } from "intl-messageformat";
import {
  findPlaceholders,
  type Message,
  mapValues,
  parseCatalog,
} from "./catalog-files.ts";
import { findLanguage, type Language } from "./languages.ts";
import type { Messages } from "./locales/messages.d.ts";

export type { Messages };

const LOCALES_FOLDER = fileURLToPath(new URL("locales", import.meta.url));
const messagesByLanguage = new Map<Language, Messages>();

/** Returns the messages in the locale's language, or in English if that language is not supported. */
export function messages(locale: string | undefined): Messages {
  const language = findLanguage(locale) ?? "en";
  return messagesByLanguage.getOrInsertComputed(
    language,
    () =>
      mapValues(parseCatalog(LOCALES_FOLDER, language), (section) =>
        mapValues(section, (message) => compile(message, language)),
      ) as Messages,
  );
}

function compile(message: Message, language: Language): unknown {
  if (typeof message === "string") return message;
  // Every placeholder defaults to an empty string. A notification that an earlier release has stored may lack the value
  // for a newer placeholder, and formatting would then throw.
  const emptyValues = mapValues(Object.fromEntries(findPlaceholders(message)), () => "");
  let format: IntlMessageFormat | undefined;
  return (values: Record<string, string>) => {
    format ??= new IntlMessageFormat(message, language);
    return format.format({ ...emptyValues, ...values });
  };
}
